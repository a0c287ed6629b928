/**
 * Decides which writes get the `idempotencyKey` that was passed to `Planbase.change()`. Only the first write and its
 * repeats get it, because the API would refuse a different write with the same key.
 *
 * The API tracks keys in separate scopes: one for creations, one for transactions, and one for the changes of each
 * plan. The setting `org` separates them, too. So each scope has its own first write, and a job that patches many plans
 * can be repeated as a whole.
 */
export class FirstWrite {
  readonly #byScope = new Map<string, Promise<string>>();

  /**
   * Calls `send` with whether the request gets the key.
   *
   * @param path below the API's URL
   */
  async send(
    request: Request,
    path: string,
    org: string | undefined,
    send: (getsKey: boolean) => Promise<Response>,
  ): Promise<Response> {
    const scope = JSON.stringify([org, toScope(path)]);
    const [first, description] = [this.#byScope.get(scope), describe(request)];
    if (first !== undefined) return await send((await first) === (await description));
    this.#byScope.set(scope, description);
    let isStored = false;
    try {
      const response = await send(true);
      isStored = response.ok;
      return response;
    } finally {
      // Free the key for the next write. After a refusal, the key is unused, so the corrected write can have it. After
      // an unknown outcome, the next write may be a retry with another body, such as a repeated `update`, and the
      // shared key keeps the API from applying both.
      if (!isStored) this.#byScope.delete(scope);
    }
  }
}

/** Returns `/v1/transactions`, `/v1/plans`, or the path of one plan. */
const toScope = (path: string): string => /^(\/[^/?]+){2,3}/.exec(path)?.[0] ?? path;

/**
 * Returns a fingerprint that identifies repeats of a request. It leaves out `If-Match`, so that a repeat after reading
 * the plan again cannot apply a second time. Like the API, it ignores the order of properties.
 */
async function describe(request: Request): Promise<string> {
  return `${request.method} ${request.url} ${toSortedJson(await request.clone().text())}`;
}

function toSortedJson(body: string): string {
  try {
    return JSON.stringify(JSON.parse(body), sortProperties);
  } catch {
    // A deletion has no body.
    return body;
  }
}

function sortProperties(_name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
