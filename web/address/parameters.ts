/** Every parameter that the state of the page can have. Any other name fails the type check, and is dropped from links. */
import { addedParameters } from '#add-on/web/vocabulary.ts';
import { choice, content, lasting, type Parameter } from './parameter.ts';

const consoleParameters = {
  // The view.
  view: content,
  list: content,

  // For those who see all organizations: the one that they have chosen to work in, and the one whose plans `plan` and
  // `compare` name. See `organization.ts`.
  org: lasting,
  owner: choice,

  // Plan IDs: the plan that is open, and those that are selected.
  plan: content,
  compare: choice,

  // The position in a list, which a new filter resets. The console pages by cursor, and quotes by number.
  cursor: content,
  page: content,

  // The search of all plans.
  q: choice,
  sort: choice,
  planYear: choice,
  market: choice,
  county: choice,
  zipCode: choice,
  metalLevel: choice,
  planType: choice,
  issuer: choice,
  typed: choice,
  state: choice,
  attribute: choice,
  variant: choice,
  deductibleMin: choice,
  deductibleMax: choice,
  outOfPocketLimitMin: choice,
  outOfPocketLimitMax: choice,
  // The code of a service that was chosen from a list. The next two are one that was typed into the search box.
  benefit: choice,
  service: choice,
  serviceName: choice,
  serviceCopayMax: choice,
  serviceDeductibleMax: choice,
  field: choice,
  custom: choice,

  // The filters of Activity.
  person: choice,
  changedPlan: choice,
  from: choice,
  to: choice,

  // Query: the body of a search.
  request: choice,
} as const;

export const parameters = { ...consoleParameters, ...addedParameters } satisfies Record<string, Parameter>;

export type Name = keyof typeof parameters;

/** The most selected plans that quotes show side by side. */
export const maxCompared = 4;
