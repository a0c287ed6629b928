/** Who is on which policy, in the words that the finder and a broker's proposal share. */

import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { t } from '../../../web/language.ts';
import { findSplit, listBuyers } from '../../rules/quote/policy.ts';
import { join } from '../../rules/sentences.ts';
import { toList } from '../messages/language.ts';

/** Such as `you (36)` or `the person age 34`, to follow "for". */
function namePeople({ people }: QuoteRequest, positions: readonly number[]): string {
  const ages = toList(positions.flatMap((at) => people[at]?.age ?? []));
  if (positions.length > 1) return t('the people ages {ages}', { ages });
  return positions[0] === 0 ? t('you ({ages})', { ages }) : t('the person age {ages}', { ages });
}

/** Returns undefined unless the quote leaves out someone who needs coverage and has no public program. */
export function describeQuoted(request: QuoteRequest, quote: Quote): string | undefined {
  const quoted = quote.people.flatMap(({ isQuoted }, at) => (isQuoted ? at : []));
  if (listBuyers(request, quote).every((at) => quoted.includes(at))) return undefined;
  return t('Prices are only for {people}.', { people: namePeople(request, quoted) });
}

/** Says who should not share the policy and whom the prices are for, where no headline does. */
export function noteSplit(request: QuoteRequest, quote: Quote): string[] {
  const split = findSplit(request, quote);
  if (split === undefined) return [];
  const { job, second } = split;
  const quoted = describeQuoted(request, quote) ?? t('Prices are for one shared policy.');
  return [
    join(
      quoted,
      job.length > 0 && adviseJob(request, job),
      second.length > 0 && adviseSecond(request, second),
    ),
  ];
}

export const adviseJob = (request: QuoteRequest, positions: readonly number[]): string =>
  t('The job’s plan is probably best for {people}.', { people: namePeople(request, positions) });

export const adviseSecond = (request: QuoteRequest, positions: readonly number[]): string =>
  t('Buy a separate policy for {people}.', { people: namePeople(request, positions) });
