import type { Http, Query, Schemas } from './contract.ts';
import { take } from './error.ts';

export type ChangesQuery = Omit<Query<'/v1/changes'>, 'since'> & { readonly since?: string | undefined };

/** Returns a response's position in the change feed: from `Change-Token`, or from `Link` if a gateway hides that. */
export const toPosition = ({ response }: { response: Response }) =>
  response.headers.get('change-token') ?? response.headers.get('link')?.match(/since=(\d+)/)?.[1];

/** Returns the store's newest revision. It never falls between two writes of one transaction. */
export async function readHead(http: Http): Promise<number> {
  // The cast is needed because the OpenAPI types do not list HEAD, although every GET route allows it.
  const result = await http.request('head' as 'get', '/v1/exports');
  await take(result);
  return Number(toPosition(result));
}

/** Yields every change up to now. Iterate it again for later ones. Throws `too-old` if the position has expired. */
export class Changes implements AsyncIterable<Schemas['Change']> {
  /** The position to resume from. It moves past a change only when the caller's loop asks for the next one. */
  since: string | undefined;
  readonly #http: Http;
  readonly #query: Query<'/v1/changes'>;

  constructor(http: Http, { since, ...query }: ChangesQuery) {
    this.since = since;
    this.#http = http;
    this.#query = query;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Schemas['Change'], void> {
    let head: number | undefined;
    for (;;) {
      const { since } = this;
      const query = { ...this.#query, ...(since !== undefined && { since }) };
      const result = await this.#http.GET('/v1/changes', { params: { query } });
      for (const change of (await take(result)).items) {
        yield change;
        this.since = change.position;
      }
      // Unlike `toPosition`, do not fall back to `Link`. If a gateway hides `Change-Token`, `readHead` cannot say where
      // to stop, so the loop must end at the first empty page.
      this.since = result.response.headers.get('change-token') ?? this.since;
      if (this.since === since) return;
      // Stop at the store's newest revision. An empty page is not the end, because it may cover only the changes of
      // other organizations, and their writes could move the position forever.
      head ??= await readHead(this.#http);
      if (Number(this.since) >= head) return;
    }
  }
}
