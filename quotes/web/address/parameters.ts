/** The parameters that quotes add to the state of the page, and those of the console that they treat differently. */
import { choice, content, lasting, type Parameter } from '../../../web/address/parameter.ts';
import type { Address } from '../../../web/address/subject.ts';

const personal = { isHousehold: true } as const;
const household = { isPublic: true, isHousehold: true } as const;

export const addedParameters = {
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
  age: { ...household, ...content },
  needsNoCoverage: household,
  self: household,
  spouse: household,
  dependent: household,

  lang: lasting,

  // A plan ID. `public-link.ts` keeps a shopper's variant out of it.
  currentPlan: choice,

  // Lists.
  kind: choice,
  exchange: choice,
  feature: choice,
  // Private, because it is a premium after the credit, from which the income follows.
  premiumMax: {},

  // A broker's list. A client's ID says nothing without that browser's storage.
  client: choice,
  group: choice,
  // Private, and left out even of a link that includes the income.
  clientName: {},

  // Market position.
  metal: choice,
  insurer: choice,
  whatIfIssuer: choice,
  whatIfPercent: choice,
} as const satisfies Record<string, Parameter>;

const keptInSearch = Object.entries<Parameter>(addedParameters).flatMap(([name, { isHousehold }]) =>
  isHousehold || name === 'lang' ? name : [],
);

/** Returns what a new search keeps: who looks for a plan, where, and in which language. */
export const keepHousehold = (query: Address): URLSearchParams =>
  new URLSearchParams([...query].filter(([name]) => keptInSearch.includes(name)));
