import type { Http } from './contract.ts';
import { type Result, take } from './error.ts';
import type { paths } from './generated/types.ts';

/** The lists that take a `cursor`. `/v1/revisions` also serves for one plan's history. */
export type PagedPath = '/v1/plans' | '/v1/revisions' | '/v1/manifest' | '/v1/dead-letters';

export type Page<Path extends PagedPath> =
  paths[Path]['get']['responses'][200]['content']['application/json'];

/** `Query`, restricted to the paged paths, so that adding a path to the API does not change the signatures below. */
export type PageQuery<Path extends PagedPath> = Pick<paths, PagedPath>[Path] extends {
  get: { parameters: { query?: infer Given } };
}
  ? NonNullable<Given>
  : never;

export async function* readPages<Path extends PagedPath>(
  http: Http,
  path: Path,
  query: PageQuery<Path> | undefined,
): AsyncGenerator<Page<Path>, void> {
  // An empty list of IDs matches nothing. Return early, because the URL would omit the list, and so match everything.
  const { objectId } = Object(query);
  if (Array.isArray(objectId) && objectId.length === 0) return;
  // The compiler cannot match a path that is a type parameter with its operation.
  const get = http.GET as (path: string, init: object) => Promise<Result<Page<Path>>>;
  for (let next = {}; ;) {
    const page = await take(get(path, { params: { query: { ...query, ...next } } }));
    yield page;
    if (page.cursor === undefined) return;
    next = { cursor: page.cursor };
  }
}
