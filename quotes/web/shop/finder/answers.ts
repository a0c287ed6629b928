/** The household's form as it is filled in. Amounts and ages are text, because they may be empty or unfinished. */

import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import { fromCents, toCents } from '../../../../src/plan/money.ts';
import type { Query } from '../../../../web/address/query.ts';
import { hasPlace } from '../../../../web/address/subject.ts';
import { readAmount } from '../../../../web/ui/amount.ts';
import type { Dates } from '../../../rules/enrollment/quote-calendar.ts';
import { findChangedIncome } from '../../../rules/subsidy/changed-income.ts';
import {
  defaultCare,
  hasCare,
  readShopper,
  type Shopper,
  type ShopperPerson,
  toJobOffer,
  toNumber,
} from '../../address/shopper.ts';

/** A row without an age is nobody, except for the first. */
export type Draft = Omit<ShopperPerson, 'age'> & {
  readonly age: string;
  readonly hasJobOffer?: boolean;
  /** The person whose age was cleared from this row, if they had other answers. */
  readonly removed?: Draft | undefined;
};

export type AmountName =
  'income' | 'previousIncome' | 'earnedIncome' | 'monthlyIncome' | 'employeePremium' | 'familyPremium';

export interface Answers extends Readonly<Record<AmountName, string>> {
  /** Undefined until it is changed. The form can be opened before the quote has named its county. */
  readonly place?: string;
  /** Undefined for somebody who is not renewing, and empty until they have chosen. */
  readonly currentPlan: string | undefined;
  readonly drafts: readonly Draft[];
  /** Undefined until one of them is changed. */
  readonly dates?: Dates;
  readonly period: 'year' | 'month';
  readonly hasIncomeChanged: boolean;
  readonly householdSize: string;
  readonly hasExemption: boolean;
}

/** For the parts of the form. */
export interface Answering {
  readonly answers: Answers;
  readonly onChange: (changes: Partial<Answers>) => void;
}

const maxPeople = 20;
const nobody: Draft = { age: '', care: defaultCare };

export const toAmountText = (amount: number | undefined): string =>
  Number.isFinite(amount) ? toMoney(amount) : '';

export function toAnswers(query: Query): Answers {
  const shopper = readShopper(query);
  const { people, jobOffer } = shopper;
  const drafts = people.map((each, at) => ({
    ...each,
    age: `${each.age}`,
    hasJobOffer: jobOffer?.employee === at,
  }));
  return {
    currentPlan: query.get('currentPlan') ?? undefined,
    drafts: hasPlace(query) || query.has('age') ? drafts : [nobody],
    income: toAmountText(shopper.income),
    previousIncome: toAmountText(shopper.previousIncome),
    earnedIncome: toAmountText(shopper.earnedIncome),
    monthlyIncome: toAmountText(shopper.monthlyIncome),
    employeePremium: toAmountText(jobOffer?.employeePremium),
    familyPremium: toAmountText(jobOffer?.familyPremium),
    period: 'year',
    hasIncomeChanged: shopper.monthlyIncome !== undefined,
    householdSize: `${shopper.householdSize ?? ''}`,
    hasExemption: shopper.hasExemption,
  };
}

/** There is always an empty row, so that adding a person takes no click. */
export function listRows({ drafts }: Answers): readonly Draft[] {
  const hasSpare = drafts.length > 1 && drafts.at(-1)?.age === '';
  return hasSpare || drafts.length >= maxPeople ? drafts : [...drafts, nobody];
}

const facts = [
  'needsNoCoverage',
  'relationship',
  'isPregnant',
  'usesTobacco',
  'isTribalMember',
  'getsNoCredit',
] as const;

/** Whether a person has an answer to one of the questions of `PeopleFacts`. */
export const hasFacts = (draft: Draft): boolean => facts.some((name) => draft[name]);

const hasAnswers = (draft: Draft): boolean =>
  hasFacts(draft) ||
  hasCare(draft) ||
  Boolean(draft.drugs?.length || draft.pastUse || draft.hasJobOffer || draft.hasNoProgram);

export const changePerson = (answers: Answers, index: number, changes: Partial<Draft>): Partial<Answers> => ({
  drafts: listRows(answers).map((draft, at) => (at === index ? { ...draft, ...changes } : draft)),
});

/** Clearing an age removes that person with all their answers, so that nobody inherits them. The shopper always stays. */
export function changeAge(answers: Answers, index: number, age: string): Partial<Answers> {
  if (age !== '' || index === 0) return changePerson(answers, index, { age });
  const rows = listRows(answers);
  const { removed, ...draft } = rows[index] ?? nobody;
  return { drafts: rows.with(index, { ...nobody, removed: hasAnswers(draft) ? draft : removed }) };
}

/** Gives a row back the answers of the person who was removed from it. An age that has been typed since then stays. */
export function restorePerson(answers: Answers, index: number): Partial<Answers> {
  const rows = listRows(answers);
  const { removed, age } = rows[index] ?? nobody;
  return removed ? { drafts: rows.with(index, { ...removed, age: age || removed.age }) } : {};
}

const listDrafts = ({ drafts }: Answers): Draft[] => drafts.filter(({ age }) => age !== '');

export const listPeople = (answers: Answers): ShopperPerson[] =>
  listDrafts(answers).map(({ age, hasJobOffer, removed, ...person }) => ({ ...person, age: Number(age) }));

type Incomes = Pick<Shopper, 'income' | 'earnedIncome' | 'monthlyIncome' | 'confirmedIncome'>;

/** Returns undefined if a changed income lacks one of its two amounts. */
function readIncomes(answers: Answers, before: Shopper): Incomes | undefined {
  if (answers.hasIncomeChanged) {
    const [earnedIncome, monthly] = [readAmount(answers.earnedIncome), readAmount(answers.monthlyIncome)];
    if (earnedIncome === undefined || monthly === undefined) return undefined;
    return { earnedIncome, ...findChangedIncome(earnedIncome, monthly, new Date()) };
  }
  const amount = readAmount(answers.income);
  const isMonthly = amount !== undefined && answers.period === 'month';
  const income = isMonthly ? fromCents(12 * toCents(amount)) : amount;
  const confirmedIncome = isMonthly ? income : before.confirmedIncome;
  return { income, earnedIncome: undefined, monthlyIncome: undefined, confirmedIncome };
}

function readJobOffer(answers: Answers): Shopper['jobOffer'] {
  const drafts = listDrafts(answers);
  const employee = drafts.findIndex(({ hasJobOffer }) => hasJobOffer);
  const familyPremium = drafts.length > 1 ? readAmount(answers.familyPremium) : undefined;
  return employee < 0 ? undefined : toJobOffer(employee, readAmount(answers.employeePremium), familyPremium);
}

/** Returns undefined if a changed income lacks one of its two amounts. */
export function toShopper(answers: Answers, before: Shopper): Shopper | undefined {
  const incomes = readIncomes(answers, before);
  const { start, coverageEnds } = answers.dates ?? before;
  return (
    incomes && {
      ...before,
      ...incomes,
      people: listPeople(answers),
      jobOffer: readJobOffer(answers),
      start,
      coverageEnds,
      previousIncome: answers.currentPlan ? readAmount(answers.previousIncome) : undefined,
      householdSize: toNumber(answers.householdSize),
      hasExemption: answers.hasExemption,
    }
  );
}
