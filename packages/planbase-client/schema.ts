import type { Http, Schemas } from './contract.ts';
import { PlanbaseError, type Result, take } from './error.ts';
import { pickOptions } from './options.ts';
import type { Settings } from './transport.ts';

type CustomSchemas = Schemas['CustomSchemas'];

/** A stored plan that does not fit, with its first ten errors. */
export type Misfit = Schemas['Misfits']['items'][number];

export interface ReplaceSchemaOptions extends Settings {
  /** The `etag` that you have read, or `*` to replace any schemas. You can leave it out if there are none. */
  readonly etag?: string;
}

const path = '/v1/schema';

/** Your organization's JSON Schemas for the `custom` of plans, benefits, and services. */
export class Schema {
  readonly #http: Http;

  constructor(http: Http) {
    this.#http = http;
  }

  /** `schemas` is `{}` if there are none. */
  async get(settings?: Settings): Promise<{ schemas: CustomSchemas; etag: string }> {
    const result = await this.#http.GET(path, { ...pickOptions(settings) });
    return { schemas: await take(result), etag: readTag(result) };
  }

  /** Yields the stored plans that would not fit these schemas. Stores nothing. */
  async *check(schemas: CustomSchemas, settings?: Settings): AsyncGenerator<Misfit, void> {
    for (let from = {}; ;) {
      const params = { query: { isDryRun: true, ...from } };
      const page = await take(this.#http.PUT(path, { ...pickOptions(settings), params, body: schemas }));
      yield* page?.items ?? [];
      if (page?.next === undefined) return;
      from = { after: page.next };
    }
  }

  /** Every write that begins after this has resolved must fit the schemas. `{}` removes them. */
  async replace(schemas: CustomSchemas, options: ReplaceSchemaOptions = {}): Promise<{ etag: string }> {
    const header = options.etag === undefined ? {} : { 'If-Match': options.etag };
    const result = await this.#http.PUT(path, { ...pickOptions(options), params: { header }, body: schemas });
    await take(result);
    return { etag: readTag(result, true) };
  }
}

function readTag({ response: { headers, status } }: Result<unknown>, isWrite = false): string {
  const etag = headers.get('etag');
  if (etag !== null) return etag;
  const message = 'The response has no ETag. Check the URL and any proxy.';
  throw Object.assign(new PlanbaseError('unexpected-response', message, { status }), {
    mayBeStored: isWrite,
  });
}
