import { repeatIfLate } from '../../search/repeat-if-late.ts';
import { call } from '../../support/planbase.ts';

/** A request, and what one side has answered. */
export interface Exchange {
  /** The method and the address. */
  readonly request: string;
  readonly sent: unknown;
  readonly status: number;
  readonly headers: Record<string, string>;
  readonly body: unknown;
}

/** Routes whose `Change-Token` is a position in the feed, which a client keeps apart from its writes' token. */
const returnsPosition = /^\/v1\/(changes|exports|manifest)/;

/** A program that sends back the last `Change-Token` that it has received, and records all that it is told. */
export class Client {
  readonly exchanges: Exchange[] = [];
  /** The requests after which a search has missed the client's last write. */
  readonly missedAfter: string[] = [];
  readonly #base: string;
  #token: string | undefined;

  constructor(base: string) {
    this.#base = base;
  }

  async send(method: string, path: string, sent?: unknown, more: Record<string, string> = {}) {
    const options = {
      base: this.#base,
      body: sent,
      headers: { ...(this.#token && { 'change-token': this.#token }), ...more },
    };
    const attempt = () => repeatIfLate(() => call(method, path, options));
    let response = await attempt();
    // On a busy machine, the index or the history may not reach the token in time.
    for (let retries = 0; response.status === 503 && retries < 20; retries++) {
      await Bun.sleep(1_000 * Number(response.headers.get('retry-after')));
      response = await attempt();
    }
    const headers = Object.fromEntries(response.headers);
    if (!returnsPosition.test(path)) this.#token = headers['change-token'] ?? this.#token;
    const body = await readBody(response);
    const exchange = { request: `${method} ${path}`, sent, status: response.status, headers, body };
    this.exchanges.push(exchange);
    return exchange;
  }

  get(path: string, headers?: Record<string, string>) {
    return this.send('GET', path, undefined, headers);
  }

  /** Reads up to three pages, by their `Link` headers. */
  async getPages(path: string): Promise<void> {
    let next: string | undefined = path;
    for (let pages = 0; pages < 3 && next !== undefined; pages++)
      next = /<(.+?)>; rel="next"/.exec((await this.get(next)).headers.link ?? '')?.[1];
  }

  /**
   * Sends other requests, and then searches for the plan that was just written. A miss is noted apart from the exchanges,
   * and the client then returns to the write's token, so that later answers can still be compared.
   */
  async findWriteAfter(sendOthers: () => Promise<unknown>, id: string, planName: string | undefined) {
    const tokenOfWrite = this.#token;
    await sendOthers();
    const { body } = await this.send('POST', '/v1/search', { query: { ids: { values: [id] } } });
    this.exchanges.pop();
    if (body.hits[0]?.source.planName !== planName) this.missedAfter.push(this.exchanges.at(-1).request);
    this.#token = tokenOfWrite;
  }

  /** An import has its token in the body. */
  keepToken(token: string): void {
    this.#token = token;
  }
}

async function readBody(response: Response) {
  const text = await response.text();
  if (!response.headers.get('content-type')?.includes('ndjson')) return text && JSON.parse(text);
  return text
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}
