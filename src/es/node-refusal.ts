import { errors } from '@elastic/elasticsearch';
import { describeRefusedTls, isRefusingStatus } from '../lib/http-refusal.ts';
import { describeDenial, explainDenial } from './access-errors.ts';
import type { Search } from './client.ts';
import { missingIndex } from './index-not-found.ts';

/**
 * Tries a search, to find mistakes that only an operator can correct, such as a wrong address, certificate, or
 * password. Returns a description of the mistake, or undefined if there is none. Any other error, such as an outage, is
 * thrown.
 */
export async function findNodeRefusal(search: Search): Promise<string | undefined> {
  const index = search.names.plans;
  try {
    // A missing index is handled below, and not with `ignore_unavailable`, because that option would also hide that the
    // credentials may not read the index.
    await search.count({ index, query: { match_none: {} } }, { maxRetries: 0 });
    return undefined;
  } catch (error) {
    // It is no mistake if the plans' own index is missing, because a new store has not created it yet.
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
  // Elasticsearch's own message contains the user name, so describe the denial without it.
  if (explainDenial(error) !== undefined) return `${describeDenial(statusCode, undefined)}.`;
  // If `ELASTICSEARCH_URLS` has a path, Elasticsearch reads it as the name of an index, and answers that the index is
  // missing. An answer without an error type, such as a proxy's, also points to a wrong address. Any other type of
  // error, such as a closed index, is not caused by the settings.
  const { type = missingIndex } = body?.error ?? {};
  if (type !== missingIndex || !isRefusingStatus(statusCode)) return undefined;
  return `Elasticsearch's address answered a search with ${statusCode}. Check ELASTICSEARCH_URLS.`;
}
