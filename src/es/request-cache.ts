import { errors, type estypes } from '@elastic/elasticsearch';
import type { Search } from './client.ts';
import { hasFullQueue } from './search-errors.ts';

/**
 * Whether a search was canceled, and no node's queue was full. A search that a full queue has rejected on one shard may
 * be canceled on the others. Sending that search again would add to the overload.
 */
const isOnlyCanceled = (failures: unknown) =>
  JSON.stringify(failures ?? '').includes('"type":"task_cancelled_exception"') && !hasFullQueue(failures);

/**
 * Sends a search so that each shard keeps its result until the next refresh. By default, Elasticsearch does that only for
 * searches without hits. Pages of a point in time are never repeated, so they are not kept.
 *
 * Equal searches that run at the same time share one result. If the client of the first one disconnects, the others fail
 * as canceled, too (elastic/elasticsearch#157302, seen in 7.17 and 9.5.1). They are then sent again without the cache.
 */
export async function sendCached<Answer extends estypes.SearchResponse>(
  { countFallback }: Pick<Search, 'countFallback'>,
  request: estypes.SearchRequest,
  send: (request: estypes.SearchRequest) => Promise<Answer>,
): Promise<Answer> {
  if (request.pit !== undefined) return send(request);
  try {
    const answer = await send({ ...request, request_cache: true });
    if (!isOnlyCanceled(answer._shards.failures)) return answer;
  } catch (error) {
    if (!(error instanceof errors.ResponseError && isOnlyCanceled(error.body))) throw error;
  }
  countFallback('no-request-cache');
  return send({ ...request, request_cache: false });
}
