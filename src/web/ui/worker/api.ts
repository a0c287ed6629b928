import { canonical } from '../../../json/canonical.ts';
import { readReason } from '../../../lib/describe-problem.ts';
import { ExplainedError } from '../../../lib/explained-error.ts';
import { fetchWithRetries, resendStatuses } from '../../../lib/fetch-with-retries.ts';
import type { Plan } from '../../../plan/types.ts';
import type { StoredPlans } from '../../../plan-files/decision.ts';
import { type Declaration, type MarketName, toMarketPath } from '../../../plan-files/declarations.ts';
import { Revisions, toPlanPath } from '../../../plan-files/revisions.ts';
import type { components } from '../../../routes/generated/types.ts';
import { type Claims, readClaims } from '../../claims.ts';

type Schemas = components['schemas'];

/** The token is no longer accepted. */
export class SignedOutError extends ExplainedError {}

/** Reads the revision in an entity tag. */
export const toRevision = (etag: string | null | undefined): number => Number(etag?.replaceAll(/\D/g, ''));

/** The API, with tokens that cannot be renewed. */
export class FilesApi {
  readonly #url: string;
  readonly #token: string;

  constructor({ url, token }: { readonly url: string; readonly token: string }) {
    this.#url = url;
    this.#token = token;
  }

  get claims(): Claims {
    return readClaims(this.#token);
  }

  /**
   * Sends a request, again during short outages. `read` may return undefined if only a part has arrived.
   *
   * @throws {ExplainedError} if it is refused, or the API remains unreachable
   */
  request<Value>(
    path: string,
    read: (response: Response) => Promise<Value | undefined>,
    init: RequestInit = {},
    expected: readonly number[] = [404],
  ): Promise<Value> {
    const headers = { authorization: `Bearer ${this.#token}`, ...init.headers };
    return fetchWithRetries({
      url: this.#url + path,
      makeInit: async () => ({ cache: 'no-store', ...init, headers }),
      async read(response) {
        const { ok, status } = response;
        if (status === 401) throw new SignedOutError('You are signed out.');
        if (ok || expected.includes(status)) return await read(response);
        throw new ExplainedError(await readReason(response, `Planbase rejected the request (${status}).`));
      },
      giveUp() {
        throw new ExplainedError('Planbase is not responding. Check your connection and try again.');
      },
      expected,
    });
  }

  /** Reads a path; undefined if the response has one of the expected error statuses. */
  async get<Body>(path: string, init?: RequestInit, expected?: readonly number[]): Promise<Body | undefined> {
    const read = async (response: Response) => ({
      body: response.ok ? ((await response.json()) as Body) : undefined,
    });
    return (await this.request(path, read, init, expected)).body;
  }

  async declare({ market, body }: Declaration): Promise<void> {
    const init = {
      method: 'PATCH',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    await this.request(toMarketPath(market), async ({ ok }) => ok, init, []);
  }

  /**
   * Writes lines. Lines that were written before are `unchanged`.
   *
   * @param isStrict whether the API refuses what is probably a mistake, such as a plan that ends before it begins
   */
  async import(
    lines: readonly string[],
    isStrict: boolean,
    reason?: string,
  ): Promise<readonly Schemas['ImportLine'][]> {
    const read = async (response: Response) => {
      const texts = (await response.text()).split('\n').filter(Boolean);
      const answers = texts.map((text) => JSON.parse(text) as Schemas['ImportLine']);
      if (answers.at(-1)?.status === 401) throw new SignedOutError('You are signed out.');
      const isWhole =
        answers.length === lines.length &&
        answers.every(({ line, status }, index) => line === index + 1 && !resendStatuses.includes(status));
      return isWhole ? answers : undefined;
    };
    return await this.request('/v1/imports?existing=replace', read, {
      method: 'POST',
      headers: {
        'content-type': 'application/x-ndjson',
        ...(isStrict && { prefer: 'handling=strict' }),
        ...(reason && { 'change-reason': reason }),
      },
      body: lines.join('\n'),
    });
  }
}

/** Reads only the plans that a file has. */
export class SinglePlans implements StoredPlans {
  readonly #api: FilesApi;
  readonly #org: string;
  #token: string | undefined;

  readonly revisions = new Revisions((path, changeToken) =>
    changeToken === undefined
      ? this.#api.get(path, {}, [400, 404])
      : this.#api.get(path, { headers: { 'change-token': changeToken } }, [404, 503]),
  );

  constructor(api: FilesApi, org: string) {
    this.#api = api;
    this.#org = org;
  }

  readonly isReadable = async () => true;

  async find(objectId: string, plan: Plan | undefined) {
    const found = await this.#api.request(
      toPlanPath(objectId),
      async (response) => ({
        revision: toRevision(response.headers.get('etag')),
        stored: response.ok ? await response.text() : undefined,
      }),
      {},
      // A 400 means an invalid ID, which the import itself will report.
      [400, 404],
    );
    if (found.stored === undefined) return undefined;
    return { revision: found.revision, isSame: plan !== undefined && found.stored === canonical(plan) };
  }

  listCmsPlans(state: string, planYear: number) {
    return this.#list({ state, planYear: String(planYear), attribute: 'source:cms-puf' });
  }

  listPlans(state: string, planYear?: number) {
    return this.#list({ state, ...(planYear !== undefined && { planYear: String(planYear) }) });
  }

  async readDeclaration(market: MarketName) {
    // A 400 means that no market can have this name.
    return (await this.#api.get<Schemas['MarketDeclaration']>(toMarketPath(market), {}, [400, 404])) ?? {};
  }

  async #list(filters: Readonly<Record<string, string>>): Promise<string[]> {
    // Lists come from the search index, which may lag. An export's `Change-Token` makes them wait for all writes so far.
    const readToken = async ({ headers, body }: Response) => {
      await body?.cancel();
      return headers.get('change-token') ?? '';
    };
    this.#token ??= await this.#api.request('/v1/exports', readToken, {}, []);
    const init = { headers: { 'change-token': this.#token } };
    const query = new URLSearchParams({ org: this.#org, ...filters, limit: '100' });
    const objectIds: string[] = [];
    for (;;) {
      const page = await this.#api.get<Schemas['PlanPage']>(`/v1/plans?${query}`, init, [503]);
      if (page === undefined)
        throw new ExplainedError(
          'Search has not caught up with the stored plans yet. Try again in a few minutes.',
        );
      objectIds.push(...page.items.map(({ objectId }) => objectId));
      if (page.cursor === undefined) return objectIds;
      query.set('cursor', page.cursor);
    }
  }

  async findAny(objectIds: readonly string[]) {
    const query = new URLSearchParams(objectIds.map((objectId) => ['objectId', objectId]));
    const page = await this.#api.get<Schemas['PlanPage']>(`/v1/plans?${query}`);
    return page?.items[0]?.objectId;
  }
}
