import type { Difference } from './differences.ts';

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
  '7ae2c6ea': {
    'a boost around a join counts': ({ at, sent }) =>
      at.startsWith('/body/hits/') && hasIgnoredBoost(JSON.parse(sent ?? '{}')),
    'inner hits have their scores': ({ at, before }) => /\/innerHits\/.*\/score$/.test(at) && before === null,
    'a search names only the omitted relations that could match': ({ at, after }) =>
      at === '/headers/omitted-relations' && after === undefined,
    'a search gets advice where children pass for plans, and better remedies': ({ at, after }) =>
      at === '/headers/search-advice' && after !== undefined,
  },
};

/** Releases that miss a client's write after these requests. Today's code must miss none. */
export const missesWritesAfter: Record<string, RegExp> = { '6a2ec5f1': /^GET \/v1\/markets\/\w+\/\d+$/ };

/** Whether a search has a boost on or around a join that scores or counts the joined objects. */
function hasIgnoredBoost(part): boolean {
  if (!(part instanceof Object)) return false;
  const hasJoin = /"score_mode":"(?!none)|"score":true|_children"/.test(JSON.stringify(part));
  return hasJoin && (part.boost !== undefined || Object.values(part).some(hasIgnoredBoost));
}
