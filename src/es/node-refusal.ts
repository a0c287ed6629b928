import { errors } from '@elastic/elasticsearch';
import { describeRefusedTls, isRefusingStatus } from '../lib/http-refusal.ts';
import { describeDenial, explainDenial } from './access-errors.ts';
import type { Search } from './client.ts';
import { missingIndex } from './index-not-found.ts';

/** Returns why a node refuses to search the plans until an operator acts; undefined if it doesn't. Rejects in an outage. */
export async function findNodeRefusal(search: Search): Promise<string | undefined> {
  const index = search.names.plans;
  try {
    // With `ignore_unavailable`, Elasticsearch would also ignore an index that the credentials may not read.
    await search.count({ index, query: { match_none: {} } }, { maxRetries: 0 });
    return undefined;
  } catch (error) {
    // A new store has no index yet.
    const { type, index: missing } = (error instanceof errors.ResponseError && error.body?.error) || {};
    if (type === missingIndex && missing === index) return undefined;
    const refusal = describeRefusal(error);
    if (refusal === undefined) throw error;
    return refusal;
  }
}

function describeRefusal(error: unknown): string | undefined {
  if (error instanceof errors.ProductNotSupportedError) return error.message;
  if (!(error instanceof errors.ResponseError))
    return describeRefusedTls(error, 'Elasticsearch', 'ELASTICSEARCH_URLS');
  const { statusCode = 0, body } = error;
  // Elasticsearch's own words would name the user.
  if (explainDenial(error) !== undefined) return `${describeDenial(statusCode, undefined)}.`;
  // A path in the URL is taken for an index. Other types, such as a closed index, are no fault of the settings.
  const { type = missingIndex } = body?.error ?? {};
  if (type !== missingIndex || !isRefusingStatus(statusCode)) return undefined;
  return `Elasticsearch's address answered a search with ${statusCode}. Check ELASTICSEARCH_URLS.`;
}
