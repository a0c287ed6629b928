/** The first thing that a household should do, as a kind and its facts. The finder and the terminal word it. */

import type { Note, Program, Quote, QuoteRequest } from '../../../src/plan/types.ts';
import type { Calendar } from '../enrollment/calendar.ts';
import { isSubsidized, needsCoverage } from '../subsidy/applicants.ts';
import { facesWorkRequirement } from '../subsidy/work-requirement.ts';
import { type CheaperOffer, findCheaperOffer, hasCoveredHead } from './job-plan.ts';
import { findNote, findSplit, listBuyers, type Split } from './policy.ts';

export interface Situation {
  /** The first that applies. The facts below are there whatever the kind. */
  readonly kind:
    | 'program'
    | 'job-offer'
    | 'losing-coverage'
    | 'no-credit'
    | 'two-policies'
    | 'costly'
    | 'near-limit'
    | 'closed'
    | 'picks';
  readonly calendar: Calendar;
  /** The public programs of those who need coverage. */
  readonly programs: readonly Exclude<Program, 'none'>[];
  /** Whether all of them are Medicaid or CHIP, which are also free or nearly free. */
  readonly isOpenAllYear: boolean;
  readonly facesWorkRequirement: boolean;
  readonly offer: AffordableOffer | undefined;
  /** A job's plan with a lower premium, unless `offer` has that price. */
  readonly cheaperOffer?: CheaperOffer | undefined;
  /** Whether a spouse or parent is covered elsewhere, perhaps by a job whose offer would end the credit. */
  readonly mayHaveOffer: boolean;
  readonly split: Split | undefined;
  /** Whether something other than their income or a job's offer rules out a credit for everyone who is quoted. */
  readonly lacksCredit: boolean;
  /** The first plan's monthly premium, if it takes a quarter of the income or more. */
  readonly costlyPremium: number | undefined;
  /** Whether someone with a low income may be unable to pay for any plan. */
  readonly needsClinic: boolean;
  readonly incomeNote: Note | undefined;
}

export interface AffordableOffer {
  /** The positions of the people who have it, and no public program. */
  readonly people: readonly number[];
  /** Whether nobody else needs a plan. */
  readonly isEveryone: boolean;
  /** What the job's plan costs them a month, at most. */
  readonly price: number;
  /** False if the first plan costs these people less, even without a credit. */
  readonly isAdvised: boolean;
  /** Has the price up to which an offer is affordable. */
  readonly note: Note;
}

const costlyShare = 0.25;
/** In percent of the poverty line: the incomes for which there is a tax credit. */
const maxLowIncome = 400;

export function findSituation(request: QuoteRequest, quote: Quote, calendar: Calendar): Situation {
  const { people, income = Infinity } = request;
  const { credit, status, povertyPercent = Infinity } = quote.subsidy ?? {};
  const programs = people
    .flatMap((person, at) => (needsCoverage(person) && quote.people[at]?.program) || [])
    .filter((program) => program !== 'none');
  const hasBuyers = listBuyers(request, quote).length > 0;
  const premium = (quote.picks?.[0]?.item ?? quote.items[0])?.netPremium;
  const offer = findAffordableOffer(request, quote, premium);
  const cheaper = findCheaperOffer(request, quote);
  const split = findSplit(request, quote);
  const lacksCredit = status === 'not-eligible' && !offer?.isEveryone;
  const isCostly = hasBuyers && credit !== undefined && (premium ?? -1) >= (costlyShare * income) / 12;
  const hasSecond = split !== undefined && split.second.length > 0;
  const incomeNote = findNote(quote, 'under-income-floor', 'near-income-limit', 'over-income-limit');

  function findKind(): Situation['kind'] {
    if (!isSubsidized(request)) return 'picks';
    if (!hasBuyers) return 'program';
    // After a loss of coverage, a job's plan closes before the Marketplace does.
    if (offer !== undefined) return 'job-offer';
    if (calendar.deadline !== undefined && calendar.loss?.isOver === false) return 'losing-coverage';
    if (lacksCredit) return 'no-credit';
    if (hasSecond) return 'two-policies';
    // An income beyond a limit is the reason for the price, and says more.
    if (isCostly && (incomeNote === undefined || incomeNote.code === 'near-income-limit')) return 'costly';
    if (incomeNote !== undefined) return 'near-limit';
    return calendar.status === 'closed' ? 'closed' : 'picks';
  }

  return {
    kind: findKind(),
    calendar,
    programs: [...new Set(programs)],
    isOpenAllYear: programs.every((program) => program === 'medicaid' || program === 'medicaid-or-chip'),
    facesWorkRequirement: facesWorkRequirement(request, quote, calendar.today),
    offer,
    cheaperOffer: cheaper?.price === offer?.price ? undefined : cheaper,
    mayHaveOffer: Boolean(credit) && !request.jobOffer && hasCoveredHead(request),
    split,
    lacksCredit,
    costlyPremium: isCostly ? premium : undefined,
    needsClinic:
      povertyPercent <= maxLowIncome && (lacksCredit || hasSecond || (isCostly && !offer?.isEveryone)),
    incomeNote,
  };
}

function findAffordableOffer(
  request: QuoteRequest,
  quote: Quote,
  premium = Infinity,
): AffordableOffer | undefined {
  const note = findNote(quote, 'affordable-offer');
  const buyers = listBuyers(request, quote);
  const people = buyers.filter((at) => quote.people[at]?.hasAffordableOffer);
  const { employee, employeePremium, familyPremium } = request.jobOffer ?? {};
  const price = people.every((at) => at === employee) ? (employeePremium ?? familyPremium) : familyPremium;
  if (note === undefined || price === undefined || people.length === 0) return undefined;
  const isEveryone = people.length === buyers.length;
  return { people, isEveryone, price, isAdvised: !isEveryone || price <= premium, note };
}

/** Far more households earn less than this in a month than in a year. */
const maxMonthlyIncome = 10_000;

/** Whether the year's income may be a month's, so that no conclusion should be drawn without asking. */
export const looksMonthly = ({
  income = 0,
  monthlyIncome,
}: {
  readonly income?: number | undefined;
  readonly monthlyIncome?: number | undefined;
}): boolean => monthlyIncome === undefined && income > 0 && income < maxMonthlyIncome;
