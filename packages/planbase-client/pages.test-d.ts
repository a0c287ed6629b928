/** A program's own generic function can pass its `Query` on to `pages`. */
import type { Planbase, paths, Query } from './index.ts';

export function readPages<Path extends '/v1/plans' | '/v1/revisions'>(
  planbase: Planbase,
  path: Path,
  query: Query<Path>,
) {
  return planbase.pages(path, query);
}

/** Programs written for 1.5.0 may assume that no query parameter of `GET /v1/plans` is a boolean. */
export const toRecord = (
  query: NonNullable<paths['/v1/plans']['get']['parameters']['query']>,
): Record<string, string | number | readonly (string | number)[] | undefined> => query;
