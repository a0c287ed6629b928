/** Tells Planbase's answer to a write from a proxy's, which says nothing about whether the write was stored. */
import { type PlanbaseError, readJson } from './error.ts';
import { classify, toResource } from './retries.ts';

/** By resource, a property that the body of each successful write has. */
const resultProperties: Readonly<Record<string, string>> = {
  plans: 'objectId',
  transactions: 'changeSet',
  'dead-letters': 'deadLetterId',
  'dead-letter-redrives': 'redriving',
  'index-rebuilds': 'rebuildId',
  'search-keys': 'secret',
};

/**
 * Whether a 2xx response to a write comes from Planbase. A gateway may hide `Change-Token`, so a response without that
 * header is judged by its status, other headers, and body.
 *
 * @param path below the API's URL
 */
export async function isOwnSuccess(method: string, path: string, response: Response): Promise<boolean> {
  const { status, headers } = response;
  const resource = toResource(path);
  if (resource === 'imports') return status === 200 && /ndjson/.test(headers.get('content-type') ?? '');
  if (headers.has('change-token')) return true;
  if (method === 'DELETE' || classify(method, path) === 'declaration') return status === 204;
  // A write that returns no plan still has the revision as its ETag, except for an undo that deleted the plan.
  if (status === 204 && resource === 'plans')
    return /"\d+(-[a-z]+)?"/.test(headers.get('etag') ?? '') || path.endsWith('/undo');
  const property = resultProperties[resource];
  // Accept any body for an unlisted resource. `Planbase.send` can call the operations of newer servers, whose results
  // are unknown here.
  return property === undefined || property in Object(await readJson(response));
}

/**
 * Whether an error response to a retried write proves that no earlier attempt is stored, or ever will be. The server
 * checks the idempotency key first, so it would have recognized a stored attempt. But an earlier attempt may still be
 * waiting in a proxy. That attempt is certain to fail, too, only if the error is an outdated revision.
 */
export function refusesAllAttempts({ headers }: Request, path: string, { code }: PlanbaseError): boolean {
  const resource = toResource(path);
  // A schema has no idempotency key, so its first attempt may have been stored, and then replaced by somebody else.
  if (resource === 'schema') return false;
  const hasRevision = resource === 'transactions' || /\d/.test(headers.get('if-match') ?? '');
  return hasRevision && code === 'precondition-failed';
}

/** Counts the results of an import, because behind some proxies a truncated response ends like a complete one. */
export class ImportResults {
  readonly #decoder = new TextDecoder();
  #missing = 0;
  #begun = '';

  /** @param lines the body of the request. Each line that is not blank gets a result */
  constructor(lines: Uint8Array) {
    for (let start = 0; start < lines.length;) {
      const end = lines.indexOf(0x0a, start) + 1 || lines.length;
      if (this.#decoder.decode(lines.subarray(start, end)).trim() !== '') this.#missing++;
      start = end;
    }
  }

  add(chunk: Uint8Array): void {
    const lines = (this.#begun + this.#decoder.decode(chunk, { stream: true })).split('\n');
    this.#begun = lines.pop() ?? '';
    for (const text of lines.filter((line) => line !== '')) {
      const { line, status } = JSON.parse(text);
      if (line === undefined) continue;
      // With these statuses, Planbase itself ends the import early, so no more results are expected.
      this.#missing = [401, 408, 503].includes(status) ? 0 : this.#missing - 1;
    }
  }

  get isComplete(): boolean {
    return this.#missing <= 0 && this.#begun === '';
  }
}
