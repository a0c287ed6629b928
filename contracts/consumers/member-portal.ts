import createClient from 'openapi-fetch';
import type { components, paths } from '../../src/routes/generated/types.ts';

/** The portal's copy of a plan. */
export interface Copy {
  readonly plan: components['schemas']['Plan'];
  readonly etag: string;
}

/** An example client: a portal for members. */
export class MemberPortal {
  readonly #client: ReturnType<typeof createClient<paths>>;

  constructor(baseUrl: string, token: string) {
    this.#client = createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } });
  }

  /** Returns the plan; undefined if it does not exist. If it is the same as the known copy, returns that. */
  async read(objectId: string, known?: Copy): Promise<Copy | undefined> {
    const { data, response } = await this.#client.GET('/v1/plans/{objectId}', {
      params: { path: { objectId }, ...(known && { header: { 'If-None-Match': known.etag } }) },
    });
    if (response.status === 304) return known;
    if (response.status === 404) return undefined;
    if (data === undefined) throw new Error(`reading ${objectId} was answered ${response.status}`);
    return { plan: data, etag: response.headers.get('etag') ?? '' };
  }

  /** Returns the ids of plans with a service whose copay is at most this. */
  async withServiceCopay(copay: number): Promise<string[]> {
    const costShare = { type: 'planserviceCostShare' as const, query: { range: { copay: { lte: copay } } } };
    const service = { type: 'linkedPlanService' as const, query: { has_child: costShare } };
    const { data, response } = await this.#client.POST('/v1/search', {
      body: { query: { has_child: service }, size: 10 },
    });
    if (data === undefined) throw new Error(`a search was answered ${response.status}`);
    return data.hits.map(({ planId }) => planId);
  }

  /** Returns the ids of plans of this type that cover the service and have a copay of at most `copayMax`. */
  async search(service: string, planType: string, copayMax: number): Promise<string[]> {
    const { data, response } = await this.#client.GET('/v1/plans', {
      params: { query: { service, planType, copayMax } },
    });
    if (data === undefined) throw new Error(`a search was answered ${response.status}`);
    return data.items.map(({ objectId }) => objectId);
  }

  /** Returns the plans of a state and year that cover the service for at most this copay, the cheapest first. */
  async offers(
    state: string,
    planYear: number,
    service: string,
    serviceCopayMax: number,
  ): Promise<components['schemas']['PlanSummary'][]> {
    const query = {
      state: [state],
      planYear: [planYear],
      service,
      serviceCopayMax,
      sort: 'serviceCopay' as const,
    };
    const { data, response } = await this.#client.GET('/v1/plans', { params: { query } });
    if (data === undefined) throw new Error(`a search was answered ${response.status}`);
    return data.items;
  }
}
