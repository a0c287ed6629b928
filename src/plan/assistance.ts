/** The help that a household gets: public programs, cost-sharing reductions and the premium tax credit. In cents. */
import { type Benchmark, findBenchmark, type NoBenchmark } from './benchmark.ts';
import { type Contribution, findContribution, findPovertyLine, type Means } from './contribution.ts';
import type { Variant } from './id.ts';
import { childLimits, type Law, type YearLaw } from './law.ts';
import type { Market } from './market.ts';
import { toCents } from './money.ts';
import type { Place } from './premium.ts';
import { guessProgram } from './programs.ts';
import type { Program, QuotePerson, QuoteRequest, Subsidy } from './types.ts';
import { findSilverVariant } from './variant.ts';

export interface Assistance {
  /** For each person of the request. */
  readonly programs: readonly Program[];
  /** The people without a program; if there are none, everybody, at full price. */
  readonly enrollees: readonly QuotePerson[];
  readonly silverVariant: Variant;
  /** Undefined if the request has neither an income nor a credit. */
  readonly credit: Credit | undefined;
}

/** The calculation, as far as it got. */
export interface Credit {
  readonly status: Subsidy['status'];
  /** For a month. Undefined if it is not known. */
  readonly amount?: number;
  /** What the caller has supplied in place of the calculation. */
  readonly given?: 'benchmark' | 'credit';
  readonly basis?: Basis | undefined;
  readonly contribution?: Contribution;
  readonly benchmark?: Benchmark;
  readonly noBenchmark?: NoBenchmark;
}

interface Basis extends Means {
  readonly law: YearLaw;
  readonly householdSize: number;
}

export function findAssistance(
  request: QuoteRequest,
  market: Market,
  place: Place,
  state: string,
  law: Law,
): Assistance {
  const { people } = request;
  const found = findBasis(request, law[market.planYear], state);
  const basis = typeof found === 'object' ? found : undefined;
  const programs = people.map(
    ({ age, program }) => program ?? (basis === undefined ? 'none' : guessProgram(age, state, basis)),
  );
  const buyers = people.filter((_, index) => programs[index] === 'none');
  const contribution = basis && findContribution(basis.law, basis);

  function findCredit(): Credit | undefined {
    if (found === undefined && request.credit === undefined) return undefined;
    if (buyers.length === 0) return { status: 'other-program', amount: 0, basis };
    if (request.credit !== undefined)
      return { status: 'estimated', amount: toCents(request.credit), given: 'credit', basis };
    if (typeof found === 'string') return { status: found };
    if (typeof contribution !== 'object') return contribution && { status: contribution, amount: 0, basis };
    const subtractFrom = (premium: number) => Math.max(0, premium - contribution.monthly);
    if (request.benchmark !== undefined) {
      const amount = subtractFrom(toCents(request.benchmark));
      return { status: 'estimated', amount, given: 'benchmark', basis, contribution };
    }
    const benchmark = findBenchmark(market, place, buyers);
    if ('reason' in benchmark) return { status: 'no-benchmark', basis, contribution, noBenchmark: benchmark };
    return { status: 'estimated', amount: subtractFrom(benchmark.premium), basis, contribution, benchmark };
  }

  const enrollees = buyers.length > 0 ? buyers : people;
  const qualifies = buyers.length > 0 && typeof contribution === 'object';
  const areAllTribalMembers = enrollees.every(({ isTribalMember }) => isTribalMember);
  const silverVariant = findSilverVariant(areAllTribalMembers, qualifies ? basis : undefined);
  return { programs, enrollees, silverVariant, credit: findCredit() };
}

function findBasis(
  { income, people, householdSize = people.length }: QuoteRequest,
  law: YearLaw | undefined,
  state: string,
): Basis | 'unknown-year' | 'unknown-state' | undefined {
  if (income === undefined) return undefined;
  if (law === undefined) return 'unknown-year';
  if (childLimits[state] === undefined) return 'unknown-state';
  return {
    law,
    householdSize,
    income: toCents(income),
    povertyLine: findPovertyLine(law, state, householdSize),
  };
}
