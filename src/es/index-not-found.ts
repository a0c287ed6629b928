import { errors } from '@elastic/elasticsearch';

/** Elasticsearch's error type for an index that does not exist. */
export const missingIndex = 'index_not_found_exception';

/**
 * The index does not exist: a rebuild has replaced or abandoned it, or somebody has removed it. Do not repeat the
 * request: read the plans again before writing them.
 */
export class IndexNotFoundError extends Error {
  override readonly name = 'IndexNotFoundError';

  constructor(index: string) {
    super(`there is no index ${index}`);
  }
}

/** Awaits an answer about one index. Throws `IndexNotFoundError` if the index does not exist. */
export async function orIndexNotFound<T>(index: string, answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    const isMissing = error instanceof errors.ResponseError && error.message.includes(missingIndex);
    throw isMissing ? new IndexNotFoundError(index) : error;
  }
}
