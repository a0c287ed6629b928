/** A program's own generic function can pass its `Query` on to `pages`. */
import type { Planbase, Query } from './index.ts';

export function readPages<Path extends '/v1/plans' | '/v1/revisions'>(
  planbase: Planbase,
  path: Path,
  query: Query<Path>,
) {
  return planbase.pages(path, query);
}
