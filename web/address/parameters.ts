/** Every parameter that the state of the page can have. Any other name fails the type check, and is dropped from links. */

export interface Parameter {
  /** Whether links, the address bar and so the browser's history may have it. Otherwise it stays in the tab. */
  readonly isPublic?: true;
  /** Whether it describes the household or its location. It carries over to a new search, and New quote erases it. */
  readonly isHousehold?: true;
  /** In a quote, these values stay in the tab, because only a private answer makes the finder offer them. */
  readonly privateValues?: readonly string[];
}

const personal = { isHousehold: true } as const;
const household = { isPublic: true, isHousehold: true } as const;
const choice = { isPublic: true } as const;

export const parameters = {
  // The shopper. `shopper.ts` defines the format of the values.
  income: personal,
  previousIncome: personal,
  earnedIncome: personal,
  monthlyIncome: personal,
  confirmedIncome: personal,
  jobOffer: personal,
  start: personal,
  coverageEnds: personal,
  householdSize: personal,
  pastUse: personal,
  care: personal,
  drug: personal,
  services: personal,
  usesTobacco: personal,
  isPregnant: personal,
  getsNoCredit: personal,
  hasOtherPlan: personal,
  hasExemption: personal,
  isTribalMember: personal,
  hasNoProgram: personal,
  wasDenied: personal,
  // `no` if those who get no tax credit had none in the year of the current plan, either.
  losesCredit: personal,
  // One of `policies`, instead of the advised one.
  policy: personal,
  county: household,
  zipCode: household,
  age: household,
  needsNoCoverage: household,
  self: household,
  spouse: household,
  dependent: household,

  // The view.
  view: choice,
  list: choice,
  lang: choice,

  // For those who see all organizations: the one that they have chosen to work in, and the one whose plans `plan` and
  // `compare` name. See `organization.ts`.
  org: choice,
  owner: choice,

  // Plan IDs. `split` keeps a shopper's variant out of them.
  plan: choice,
  compare: choice,
  currentPlan: choice,

  // Lists.
  kind: choice,
  planYear: choice,
  exchange: choice,
  // From age 30, that takes an exemption.
  metalLevel: { ...choice, privateValues: ['Catastrophic'] },
  planType: choice,
  issuer: choice,
  feature: { ...choice, privateValues: ['coversDrugs'] },
  deductibleMax: choice,
  // Private, because it is a premium after the credit, from which the income follows.
  premiumMax: {},
  sort: { ...choice, privateValues: ['yearlyCost'] },
  page: choice,

  // The search of all plans.
  q: choice,
  typed: choice,
  state: choice,
  attribute: choice,
  variant: choice,
  deductibleMin: choice,
  outOfPocketLimitMin: choice,
  outOfPocketLimitMax: choice,
  // The code of a service that was chosen from a list. The next two are one that was typed into the search box.
  benefit: choice,
  service: choice,
  serviceName: choice,
  serviceCopayMax: choice,
  serviceDeductibleMax: choice,
  cursor: choice,
  field: choice,
  custom: choice,

  // The filters of Activity.
  person: choice,
  changedPlan: choice,
  from: choice,
  to: choice,

  // Query: the body of a search.
  request: choice,

  // A broker's list. A client's ID says nothing without that browser's storage.
  client: choice,
  group: choice,
  // Private, and left out even of a link that includes the income.
  clientName: {},

  // Market position.
  market: choice,
  metal: choice,
  insurer: choice,
  whatIfIssuer: choice,
  whatIfPercent: choice,
} as const satisfies Record<string, Parameter>;

export type Name = keyof typeof parameters;
