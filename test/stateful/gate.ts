/** Stands between commands and the API, to interrupt them or to write between their requests. */
export class Gate {
  /** A longer transaction is cut after so many writes, and its token expires, as between two batches of an import. */
  maxWrites = Number.POSITIVE_INFINITY;
  /** The change set of the last write. */
  changeSet = '';
  beforeRequest: (() => Promise<void>) | undefined;
  #requestCount = 0;
  readonly #server: Bun.Server<undefined>;

  /** @param api whose address changes when it restarts */
  constructor(api: { readonly url: string }) {
    this.#server = Bun.serve({
      hostname: '127.0.0.1',
      port: 0,
      idleTimeout: 0,
      fetch: (request) => this.#pass(request, api.url),
    });
  }

  get url(): string {
    return this.#server.url.origin;
  }

  close(): Promise<void> {
    return this.#server.stop(true);
  }

  /** An interrupted import may still have a transaction on its way. The model must not read the store before that. */
  async untilQuiet(): Promise<void> {
    for (let isQuiet = false; !isQuiet;) {
      const wasIdle = this.#server.pendingRequests === 0;
      const countBefore = this.#requestCount;
      await Bun.sleep(100);
      isQuiet = wasIdle && this.#requestCount === countBefore;
    }
  }

  async #pass(request: Request, url: string): Promise<Response> {
    this.#requestCount += 1;
    await this.beforeRequest?.();
    const { pathname, search } = new URL(request.url);
    const headers = new Headers(request.headers);
    for (const name of ['host', 'content-length', 'transfer-encoding']) headers.delete(name);
    headers.set('accept-encoding', 'identity');
    this.changeSet = headers.get('change-set') ?? this.changeSet;
    const send = (body: string) =>
      fetch(url + pathname + search, { method: request.method, headers, body: body || null });
    const text = await request.text();
    const transaction = pathname + search === '/v1/transactions' ? JSON.parse(text) : undefined;
    if (!(transaction?.writes.length > this.maxWrites)) return await send(text);
    await send(JSON.stringify({ ...transaction, writes: transaction.writes.slice(0, this.maxWrites) }));
    return new Response(null, { status: 401 });
  }
}
