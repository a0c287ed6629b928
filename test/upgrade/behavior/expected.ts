import type { Difference } from './differences.ts';
import { correctedPlanSearches } from './plan-searches.ts';

/** Explains the differences at certain places in the answer to one search. */
const inAnswerTo =
  (name: keyof typeof correctedPlanSearches, places: RegExp) =>
  ({ sent, at }: Difference) =>
    sent === JSON.stringify(correctedPlanSearches[name]) && places.test(at);

/** Only a longer answer is compressed. */
const moreHits = /^\/body\/hits\/|^\/headers\/(warning|content-encoding|vary)$/;

/**
 * The additions and corrected results since a release, each of which the changelog lists. Anything else that differs
 * breaks a program, and must be mended instead of being added here.
 */
export const expectedSince: Record<string, Record<string, (difference: Difference) => boolean>> = {
  '6a2ec5f1': {
    "a market's token is never older than the request's": ({ request, at }) =>
      request.startsWith('GET /v1/markets/') && at === '/headers/change-token',
    'a large search that can end no node is answered': ({ request, at, before, after }) =>
      request === 'POST /v1/search' && at === '/status' && before === 400 && after === 200,
    'a search names the relations that it left out': ({ request, at, before }) =>
      request === 'POST /v1/search' && at === '/headers/omitted-relations' && before === undefined,
  },
  '7388d1cb': {
    'a search gets advice on a part that can have no effect': ({ request, at, before }) =>
      request === 'POST /v1/search' && at === '/headers/search-advice' && before === undefined,
  },
  '942ca02d': {
    "a dry run's token is never older than the request's": ({ request, at }) =>
      request === 'POST /v1/transactions?isDryRun=true' && at === '/headers/change-token',
    'a range finds timestamps': inAnswerTo('timestamp', moreHits),
    'a text of digits has words': inAnswerTo('digits', moreHits),
    'a number in quotation marks finds that number': inAnswerTo('quotedNumber', moreHits),
    "a wildcard finds an insurer's words": inAnswerTo('issuer', moreHits),
    'a typo scores less than an exact word': inAnswerTo('typo', /_score$/),
    'a term that matches only as a word gets a warning': inAnswerTo('word', /^\/headers\/warning$/),
    'an impossible name in _source gets a warning': inAnswerTo('source', /^\/headers\/warning$/),
  },
  '503af280': {
    'a listed plan has at most three highlights': ({ at, after }) =>
      /^\/body\/items\/\d+\/highlights\/[345]$/.test(at) && after === undefined,
  },
};

/** Releases that miss a client's write after these requests. Today's code must miss none. */
export const missesWritesAfter: Record<string, RegExp> = {
  '6a2ec5f1': /^GET \/v1\/markets\/\w+\/\d+$/,
  // This is the last of the reads that include a dry run.
  '942ca02d': /^GET \/v1\/change-sets$/,
};
