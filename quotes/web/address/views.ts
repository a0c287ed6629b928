/** The views that quotes add to those of `web/views.ts`. */
import { type Address, isSearch } from '../../../web/address/subject.ts';
import { keepHousehold } from './parameters.ts';

/** In the order of the menus. `app.tsx` says which script has each. */
export const addedViews = {
  finder: { audience: 'shoppers', isImplied: true, label: 'Find plans', open: keepHousehold },
  plan: { audience: 'shoppers', isImplied: true },
  compare: { audience: 'shoppers' },
  income: { audience: 'shoppers' },
  enroll: { audience: 'shoppers' },
  clients: { audience: 'professionals', label: 'Clients' },
  census: { audience: 'professionals', label: 'Employers' },
  position: { audience: 'professionals', label: 'Market position' },
} as const;

export const startView = 'finder';

export const findImpliedView = (query: Address) =>
  query.has('plan') ? 'plan' : isSearch(query) ? 'search' : startView;
