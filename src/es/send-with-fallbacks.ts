import { errors, type estypes } from '@elastic/elasticsearch';
import { readOwnerKind } from '../limits/shared-limit.ts';
import type { Search } from './client.ts';
import { type Searcher, TooCostlyError } from './cost/send-search.ts';
import { sendWithFastTypos } from './fast-typos.ts';
import { requireCallersFilter } from './guards/require-filter.ts';
import { requireKnownOptions } from './guards/require-known.ts';
import type { FieldGroup } from './indexed-fields.ts';
import { rewriteJoins } from './joins/rewrite.ts';
import { useCopies } from './joins/use-copies.ts';
import { hasTooManyClauses } from './search-errors.ts';
import { addWordForms } from './word-forms/add-forms.ts';

/**
 * Like `sendSearch`, but texts also match in their other forms, and with as few joins as possible. Both can take a search
 * beyond its memory budget or Elasticsearch's limit on clauses. It is then sent with its joins, and if that fails too,
 * also without the other forms.
 *
 * @param has tells whether all plans that the search reads have certain fields; only asked if they would help
 */
export async function sendWithFallbacks<Source>(
  search: Search,
  request: estypes.SearchRequest,
  searcher: Searcher,
  has = (group: FieldGroup) => search.fields.has(group),
): Promise<estypes.SearchResponse<Source>> {
  const refused: estypes.SearchRequest[] = [];
  let refusal: unknown;
  for (const worded of [addWordForms(request), request]) {
    for (const version of [avoidJoins(worded, has), worded]) {
      if (refused.some((each) => Bun.deepEquals(each, version))) continue;
      if (search.checksKinds) requireIsolation(search, version, searcher);
      try {
        return await sendWithFastTypos<Source>(search, version, searcher);
      } catch (error) {
        if (!isTooLarge(error) || searcher.signal.aborted) throw error;
        refused.push(version);
        refusal = error;
      }
    }
  }
  throw refusal;
}

function requireIsolation({ names }: Search, request: estypes.SearchRequest, { owner }: Searcher): void {
  requireKnownOptions(request);
  // Every search that a client can shape has an owner, and none of them reads the history.
  if (owner === undefined || request.index === names.history) return;
  // A caller with `plans:admin` is charged as a user, and a visitor reads the one organization that is public.
  const kind = readOwnerKind(owner);
  if (kind !== 'user') requireCallersFilter(request, (org) => kind === 'visitor' || org === owner);
}

/** Tokens are faster for a filter, so the copies get only the joins that those leave. */
function avoidJoins(
  request: estypes.SearchRequest,
  has: (group: FieldGroup) => boolean,
): estypes.SearchRequest {
  const apply = (given: estypes.SearchRequest, rewrite: typeof rewriteJoins, group: FieldGroup) => {
    const rewritten = rewrite(given);
    return !Bun.deepEquals(rewritten, given) && has(group) ? rewritten : given;
  };
  const useTokens = (given: estypes.SearchRequest) => rewriteJoins(given, () => has('entryForms'));
  return apply(apply(request, useTokens, 'tokens'), useCopies, 'newestFields');
}

const isTooLarge = (error: unknown) =>
  error instanceof TooCostlyError || (error instanceof errors.ResponseError && hasTooManyClauses(error.body));
