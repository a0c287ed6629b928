/**
 * The codes of a quote's notes and steps, each with its values. Clients read both, so they keep their names. Amounts are
 * in dollars. The page has a message for each in `quotes/web/messages/en.po`.
 */
import type { Variant } from '../../../src/plan/id.ts';
import type { Subsidy } from '../../../src/plan/types.ts';

type None = Record<never, never>;

/** A note with one of the codes of a table below, and with the values of that code. */
type NoteOf<Table> = {
  [Code in keyof Table]: { readonly code: Code; readonly text: string } & (None extends Table[Code]
    ? { readonly values?: Table[Code] }
    : { readonly values: Table[Code] });
}[keyof Table];

export type Assumption = NoteOf<AssumptionValues>;
export type AssumptionCode = keyof AssumptionValues;
export type PlanNote = NoteOf<PlanNoteValues>;
export type RenewalNote = NoteOf<InYear<PlanNoteValues & RenewalNoteValues>>;
export type Step = NoteOf<StepValues>;

/** Each note of a renewal says which year it is about. */
export type InYear<Table> = { [Code in keyof Table]: Table[Code] & { planYear: number } };

export interface AssumptionValues {
  fictional: None;
  'main-county': { county: string };
  'other-county': { county: string; listedIn: string };
  'no-plans': { county: string; planYear?: number };
  'landscape-differs': { county: string };
  'plans-edited': { county: string };
  'no-small-group-plans': { county: string; planYear: number };
  'no-credit': None;
  'no-income': None;
  'credit-eligibility': None;
  'no-adults': None;
  'under-income-floor': { distance: number; floor: number; credit?: number };
  'near-income-limit': { distance: number; limit: number; credit?: number };
  'over-income-limit': { distance: number; limit: number; credit?: number };
  'hsa-deposit': { deposit: number; credit: number; total: number };
  'monthly-income': { monthlyIncome: number; income: number };
  'affordable-offer': { limit: number; percent: number };
  'unaffordable-offer': { limit: number };
  'unknown-offer': { limit: number };
  'minimum-value': None;
  'no-cost-sharing-reductions': None;
  'off-exchange': None;
  'estimated-ehb-share': None;
  'state-subsidy': None;
  'other-program': None;
  'program-ends': None;
  'needs-no-coverage': None;
  'not-credit-eligible': None;
  'credit-capped': None;
  'pregnancy-choice': { credit?: number };
  'may-have-program': None;
  'separate-policies': { variant: Variant };
  'separate-tribal-policy': { variant: Variant };
  'one-family': None;
  'single-policies': None;
  'catastrophic-exemption': None;
  'first-quarter': None;
  'expected-cost': None;
  'high-use': { count: number };
  care: None;
  drugs: None;
  'drug-estimates': None;
  'insulin-cap': { cap: number; law: string };
  'insulin-cap-not-applied': { cap: number; law: string };
}

export interface PlanNoteValues {
  'missing-variant': { variant: Variant };
  'unknown-ehb-share': { credit: number };
  'unknown-price': { service: string };
  'assumed-price': { services: string };
  'rough-estimate': None;
  'no-expected-cost': None;
}

export interface RenewalNoteValues {
  'unknown-premium': { people: number };
  'unknown-credit': None;
  'no-credit': { status: Subsidy['status'] };
  'off-exchange': None;
  'other-variant': { variant: Variant };
  'year-younger': { income?: number };
  'same-coverage': None;
  'same-eligibility': None;
  'different-people': { agesBefore: string; ages: string };
  'new-offer': None;
  'kept-tribal': None;
  'kept-no-program': None;
  'needs-exemption': None;
  'turns-26': None;
  'turns-65': None;
}

export interface StepValues {
  'poverty-line': { householdSize: number; povertyLine: number };
  'poverty-percent': { percent: number };
  'applicable-percentage': { percent: number };
  contribution: { yearly: number; monthly: number };
  benchmark: {
    planName: string;
    planCount: number;
    issuerCount: number;
    premium: number;
    childDental: number;
  };
  credit: { credit: number };
  'shared-credit': { credit: number };
}
