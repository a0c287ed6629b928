import { expect } from 'bun:test';
import sample from '../../../examples/plan.json' with { type: 'json' };
import queries from '../../../examples/seed-queries.json' with { type: 'json' };
import { api, authorize, call } from '../../support/planbase.ts';
import { unique } from '../../support/plans.ts';

export const any = { 'if-match': '*' };

/** Returns the sample plan's IDs and its eight queries, with a prefix before each ID. */
export function openSample(prefix = unique()) {
  const addPrefix = (value) => JSON.parse(JSON.stringify(value).replaceAll(/"(\w+-50\d)"/g, `"${prefix}$1"`));
  const plan = addPrefix(sample);
  return {
    prefix,
    id: plan.objectId,
    path: `/v1/plans/${plan.objectId}`,
    costsId: plan.planCostShares.objectId,
    serviceId: plan.linkedPlanServices[0].objectId,
    queries: addPrefix(queries),
    toPlan(org: string, deductible = 2_000) {
      const own = JSON.parse(JSON.stringify(plan).replaceAll('example.com', org));
      return { ...own, planCostShares: { ...own.planCostShares, deductible } };
    },
  };
}

export const toBriefPlan = (objectId: string, more = {}) => ({
  objectId,
  planType: 'HMO',
  planCostShares: { deductible: 900, copay: 20 },
  ...more,
});

/** Returns an ordinary caller of a new organization. Its reads see its writes, and `log` has all of its exchanges. */
export async function openMember(base = api) {
  const org = `${unique()}.example`;
  const authorization = await authorize({ org });
  const log = [];
  let token = {};

  /** @param body is sent as it is, if it is a string */
  async function send(method: string, path: string, body = undefined, more = {}) {
    const waiting = method === 'GET' ? {} : { prefer: 'wait=30' };
    const headers = { ...authorization, ...waiting, ...token, ...more };
    const response = await call(method, path, { body, headers, base });
    const text = await response.text();
    const newest = response.headers.get('change-token');
    if (method !== 'GET' && response.ok && newest) token = { 'change-token': newest };
    const { status } = response;
    log.push({
      request: `${method} ${path} ${JSON.stringify(body) ?? ''}`,
      status,
      headers: response.headers,
      text,
    });
    const isJson = /^application\/([\w.-]+\+)?json/.test(response.headers.get('content-type') ?? '');
    return { status, headers: response.headers, text, body: isJson && text ? JSON.parse(text) : undefined };
  }

  async function must(...request: Parameters<typeof send>) {
    const answer = await send(...request);
    expect(answer.status, `${request[0]} ${request[1]}: ${answer.text}`).toBeLessThan(300);
    return answer;
  }

  return {
    org,
    authorization,
    log,
    send,
    must,
    create: (plan: object) => must('POST', '/v1/plans', plan),
    read: async (path: string) => (await must('GET', path)).body,
    /** Stores several plans with one request. */
    createAll: (plans: readonly { objectId: string }[]) =>
      must('POST', '/v1/transactions', {
        writes: plans.map((plan) => ({ action: 'put', objectId: plan.objectId, revision: 0, plan })),
      }),
  };
}

export const toRevision = ({ headers }): number => Number(headers.get('change-token'));

/** Checks that the eight queries find the member's own sample plan through the API. */
export async function expectQueries({ must, org }, { queries, id }) {
  for (const { title, body, hits } of queries) {
    const found = (await must('POST', '/v1/search', body)).body.hits;
    expect(found, title).toHaveLength(hits);
    for (const hit of found)
      expect(hit, title).toMatchObject({ planId: id, source: { _org: org, objectId: hit.objectId } });
  }
}
