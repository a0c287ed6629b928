/** The help that a household gets: public programs, cost-sharing reductions and the premium tax credit. In cents. */

import type { Variant } from '../../../src/plan/id.ts';
import { toCents } from '../../../src/plan/money.ts';
import type { Market } from '../../../src/plan/rating/market.ts';
import type { Place } from '../../../src/plan/rating/premium.ts';
import type { Program, QuotePerson, QuoteRequest, Subsidy } from '../../../src/plan/types.ts';
import { hasNoPlan, isCreditEligible, isSubsidized, needsCoverage } from './applicants.ts';
import { type Benchmark, findBenchmark, type NoBenchmark } from './benchmark.ts';
import {
  type Basis,
  type Contribution,
  findAdvanceCredit,
  findContribution,
  findPovertyLine,
} from './contribution.ts';
import { type Affordability, findAffordableLimit, isOfferedTo, judgeOffer } from './job-offer.ts';
import type { Law, YearLaw } from './law.ts';
import { coversAdults, guessProgram } from './programs.ts';
import { findSilverVariant } from './variant.ts';

export interface Assistance {
  /** For each person of the request. */
  readonly programs: readonly Program[];
  /** Of those who need coverage, the people without a program; if there are none, all of them, at full price. */
  readonly enrollees: readonly QuotePerson[];
  readonly silverVariant: Variant;
  /** What those who can get a credit would have on a policy without those who cannot, if that is another variant. */
  readonly separateVariant?: Variant | undefined;
  /** What the tribal members would have on a policy without the others, if they share one. */
  readonly tribalVariant?: Variant | undefined;
  /** The people who need a plan, and get no credit because a job's offer is affordable for them. */
  readonly withOffer: readonly QuotePerson[];
  /** Whether one of the enrollees could join Medicaid or CHIP instead, because she is pregnant. */
  readonly hasPregnancyChoice?: boolean;
  /** Undefined if the request has neither an income nor a credit. */
  readonly credit: Credit | undefined;
}

/** The calculation, as far as it got. */
export interface Credit {
  readonly status: Subsidy['status'];
  /** For a month. Undefined if it is not known. */
  readonly amount?: number;
  /** If some people have another plan: the credit of the whole household, of which `amount` is a part. */
  readonly householdAmount?: number;
  /** What the caller has supplied in place of the calculation. */
  readonly given?: 'benchmark' | 'credit';
  readonly basis?: Basis | undefined;
  readonly contribution?: Contribution;
  readonly benchmark?: Benchmark;
  readonly noBenchmark?: NoBenchmark;
}

/** Whether the income is too low for a credit, in a state where that alone does not qualify an adult for Medicaid. */
export const isCoverageGap = ({ status, basis }: Credit): boolean =>
  status === 'income-too-low' && basis !== undefined && !coversAdults(basis);

export function findAssistance(
  request: QuoteRequest,
  market: Market,
  place: Place,
  state: string,
  law: Law,
  findBenchmarkOf = (people: readonly QuotePerson[]) => findBenchmark(market, place, people),
): Assistance {
  const { people } = request;
  if (!isSubsidized(request))
    return {
      programs: [],
      enrollees: people.filter(needsCoverage),
      silverVariant: '01',
      withOffer: [],
      credit: undefined,
    };
  const found = findBasis(request, law[market.planYear], state);
  const basis = typeof found === 'object' ? found : undefined;
  const day = place.day ?? `${market.planYear}-01-01`;
  const contribution = basis && findContribution(basis.law, basis);
  // What rules out a credit, such as an immigration status, often rules out the public programs as well.
  const guess = (person: QuotePerson): Program =>
    person.program ??
    (basis && !hasNoPlan(person) && isCreditEligible(person) ? guessProgram(person, basis, day) : 'none');
  // Someone who is already enrolled keeps the credit unless she joins the program for her pregnancy (IRS Notice 2014-71).
  const choosing =
    request.currentPlan !== undefined && typeof contribution === 'object'
      ? people.filter((each) => guess(each) !== 'none' && guess({ ...each, isPregnant: false }) === 'none')
      : [];
  const hasOffer = (person: QuotePerson) => judgeOfferFor(person, request, basis) === 'affordable';
  const programs = people.map((person) => {
    const program = choosing.includes(person) ? 'none' : guess(person);
    // An affordable offer also rules out a Basic Health Program (42 USC 18051(e)(1)(C)), but not Medicaid or CHIP.
    return program === 'state-program' && person.program === undefined && hasOffer(person) ? 'none' : program;
  });
  const seekers = people.filter((person, index) => !hasNoPlan(person) && programs[index] === 'none');
  const withOffer = seekers.filter(hasOffer);
  const getsCredit = (person: QuotePerson) => isCreditEligible(person) && !withOffer.includes(person);
  const buyers = seekers.filter(needsCoverage);
  const eligible = buyers.filter(getsCredit);
  const elsewhere = seekers.filter((person) => person.hasOtherPlan && getsCredit(person));

  function findCredit(): Credit | undefined {
    if (found === undefined && request.credit === undefined) return undefined;
    if (buyers.length === 0) return { status: 'other-program', amount: 0, basis };
    if (eligible.length === 0) return { status: 'not-eligible', amount: 0, basis };
    if (request.credit !== undefined)
      return { status: 'estimated', amount: toCents(request.credit), given: 'credit', basis };
    if (typeof found === 'string') return { status: found };
    if (typeof contribution !== 'object') return contribution && { status: contribution, amount: 0, basis };
    if (request.benchmark !== undefined) {
      const amount = findAdvanceCredit(toCents(request.benchmark), contribution);
      return { status: 'estimated', amount, given: 'benchmark', basis, contribution };
    }
    const benchmark = findBenchmarkOf([...eligible, ...elsewhere]);
    if ('reason' in benchmark) return { status: 'no-benchmark', basis, contribution, noBenchmark: benchmark };
    const amount = findAdvanceCredit(benchmark.premium, contribution);
    if (elsewhere.length === 0) return { status: 'estimated', amount, basis, contribution, benchmark };
    const part = findPart(amount, findBenchmarkOf(eligible), findBenchmarkOf(elsewhere));
    if (typeof part !== 'number') return { status: 'no-benchmark', basis, contribution, noBenchmark: part };
    return { status: 'estimated', amount: part, householdAmount: amount, basis, contribution, benchmark };
  }

  // Everyone on a policy gets the least generous variant that any of them qualifies for (45 CFR 155.305(g)(3)).
  function findVariant(policy: readonly QuotePerson[]): Variant {
    const qualifies = typeof contribution === 'object' && policy.every((each) => eligible.includes(each));
    return findSilverVariant(
      policy.every(({ isTribalMember }) => isTribalMember),
      qualifies ? basis : undefined,
    );
  }

  const enrollees = buyers.length > 0 ? buyers : people.filter(needsCoverage);
  const silverVariant = findVariant(enrollees);
  const separate = eligible.length > 0 ? findVariant(eligible) : silverVariant;
  const separateVariant = separate === silverVariant ? undefined : separate;
  const hasPregnancyChoice = choosing.length > 0;
  const members = enrollees.filter(({ isTribalMember }) => isTribalMember);
  const isMixed = buyers.length > 0 && members.length > 0 && members.length < enrollees.length;
  const tribalVariant = isMixed ? findVariant(members) : undefined;
  const variants = { silverVariant, separateVariant, tribalVariant };
  return { programs, enrollees, ...variants, withOffer, hasPregnancyChoice, credit: findCredit() };
}

/** Returns undefined without an offer to this person, or without an income to compare it with. */
export const judgeOfferFor = (
  person: QuotePerson,
  { jobOffer, people }: QuoteRequest,
  basis: Basis | undefined,
): Affordability | undefined =>
  jobOffer && basis && isOfferedTo(person, people[jobOffer.employee], people)
    ? judgeOffer(jobOffer, people.indexOf(person), findAffordableLimit(basis.law, basis.income))
    : undefined;

/**
 * A household has one credit, however many plans it buys (26 CFR 1.36B-3(d)). Each plan's part is estimated from the
 * benchmark premiums of its people, in whole dollars.
 */
function findPart(
  credit: number,
  own: Benchmark | NoBenchmark,
  others: Benchmark | NoBenchmark,
): number | NoBenchmark {
  if ('reason' in own) return own;
  if ('reason' in others) return others;
  return credit && 100 * Math.round((credit * own.premium) / (own.premium + others.premium) / 100);
}

function findBasis(
  { income, monthlyIncome, people, householdSize = people.length }: QuoteRequest,
  law: YearLaw | undefined,
  state: string,
): Basis | 'unknown-year' | 'unknown-state' | undefined {
  if (income === undefined) return undefined;
  if (law === undefined) return 'unknown-year';
  if (law.states.medicaid[state] === undefined) return 'unknown-state';
  return {
    law,
    state,
    householdSize,
    people,
    income: toCents(income),
    monthlyIncome: monthlyIncome && toCents(monthlyIncome),
    povertyLine: findPovertyLine(law.poverty, state, householdSize),
  };
}
