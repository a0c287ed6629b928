/** One plan, a comparison, how to enroll, and the list as a workbook. They are a script of their own, so that the first results arrive sooner. */

import { adoptStyles } from '../../../web/ui/adopt-styles.ts';
import type { Components } from '../../../web/ui/view-components.tsx';
import { Compare } from './compare/compare.tsx';
import { EnrollView } from './enroll/enroll-view.tsx';
import income from './income/income.css' with { type: 'text' };
import { IncomeView } from './income/income-view.tsx';
import { PlanView } from './plan/plan.tsx';

// No view of the first download needs these styles.
adoptStyles(income);

export const components: Components<'plan' | 'compare' | 'income' | 'enroll'> = {
  compare: Compare,
  income: IncomeView,
  enroll: EnrollView,
  plan({ query }) {
    const id = query.get('plan') ?? '';
    return <PlanView key={id} query={query} id={id} />;
  },
};

export { toOfferSheets } from './finder/offers-workbook.ts';
