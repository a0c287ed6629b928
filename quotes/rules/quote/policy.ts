/**
 * Who should share a policy. A request prices everyone who needs coverage on one. But whoever has an affordable offer from a
 * job pays full price there, and anyone without a credit takes the others' cost-sharing reductions away.
 */

import type { Note, Quote, QuoteRequest } from '../../../src/plan/types.ts';
import type { AssumptionCode } from '../rating/note-codes.ts';
import { isCreditEligible, needsCoverage } from '../subsidy/applicants.ts';

/** Instead of the advised policy: `shared` is one for everyone, and `second` the one for those who get no credit. */
export const policies = ['shared', 'second'] as const;
export type Policy = (typeof policies)[number];

/** Positions in the request's `people`. */
export interface Split {
  /** They should take the job's plan. */
  readonly job: readonly number[];
  /** They should buy a second policy, at full price. */
  readonly second: readonly number[];
  readonly others: readonly number[];
}

export interface PolicyQuote extends Quote {
  /** If people are left out of a renewal: the one for everyone, which is what happens if they do nothing. */
  readonly sharedRenewal?: Quote['renewal'];
}

/** Silver 87 and 94, and zero cost sharing, are worth a second deductible. */
const strongVariants: readonly unknown[] = ['02', '05', '06'];

export const findNote = ({ assumptions }: Quote, ...codes: AssumptionCode[]): Note | undefined =>
  assumptions.find(({ code }) => codes.some((each) => each === code));

/** Returns the positions of the people who need coverage and have no public program. */
export const listBuyers = ({ people }: QuoteRequest, quote: Quote): number[] =>
  people.flatMap((person, at) => (needsCoverage(person) && quote.people[at]?.program === 'none' ? at : []));

/** Returns undefined if everyone belongs on the same policy. */
export function findSplit(request: QuoteRequest, quote: Quote): Split | undefined {
  const buyers = listBuyers(request, quote);
  const job = buyers.filter((at) => quote.people[at]?.hasAffordableOffer);
  const rest = buyers.filter((at) => !job.includes(at));
  const isWorthIt = strongVariants.includes(findNote(quote, 'separate-policies')?.values?.['variant']);
  const second = request.people.flatMap((person, at) =>
    isWorthIt && rest.includes(at) && !isCreditEligible(person) ? at : [],
  );
  const others = rest.filter((at) => !second.includes(at));
  return others.length === 0 || others.length === buyers.length ? undefined : { job, second, others };
}

/** These notes say why people are left out, so a quote without those people would lack them. */
const reasons: readonly string[] = [
  'affordable-offer',
  'minimum-value',
  'separate-policies',
  'may-have-program',
  'needs-no-coverage',
] satisfies AssumptionCode[];

/**
 * Returns the quote of one policy. Those who are left out of it appear as people with a public program do: with their facts,
 * but not quoted. Last year's premium stays that of everyone.
 *
 * @param whole the answer to `request`
 */
export async function quotePolicy(
  request: QuoteRequest,
  whole: Quote,
  ask: (request: QuoteRequest) => Promise<Quote>,
  policy?: Policy,
): Promise<PolicyQuote> {
  const split = findSplit(request, whole);
  if (split === undefined || policy === 'shared') return whole;
  const { job, second, others } = split;
  const leftOut = [...job, ...(policy === 'second' && second.length > 0 ? others : second)];
  const quote = await ask({
    ...request,
    people: request.people.map((person, at) =>
      leftOut.includes(at) ? { ...person, needsCoverage: false } : person,
    ),
  });
  return {
    ...quote,
    people: whole.people.map((person, at) =>
      leftOut.includes(at) ? { ...person, isQuoted: false } : person,
    ),
    assumptions: [
      ...quote.assumptions.filter(({ code }) => !reasons.includes(code)),
      ...whole.assumptions.filter(({ code }) => reasons.includes(code)),
    ],
    sharedRenewal: whole.renewal,
    renewal: quote.renewal &&
      whole.renewal && {
        ...quote.renewal,
        previous: whole.renewal.previous,
        carriedOver: whole.renewal.carriedOver,
        notes: quote.renewal.notes.filter(({ code }) => code !== 'same-coverage'),
      },
  };
}
