import { check } from 'k6';
import http, { type RefinedResponse } from 'k6/http';
import { Counter } from 'k6/metrics';
import type { components } from '../../src/routes/generated/types.ts';
import type { Plan } from './plans.ts';
import { org, token, url } from './settings.ts';

type Schemas = components['schemas'];
type Headers = Readonly<Record<string, string>>;

/**
 * Counts acknowledged writes, tagged with the plan and its entity tag, which is empty for a delete. `./dev load`
 * compares the last one of each plan with the store and the index.
 */
const acknowledged = new Counter('acknowledged');
/** Counts writes without an answer, which may have happened, tagged with the plan. */
const unanswered = new Counter('unanswered');

/** Sends a request, and checks the status of its response. k6 counts statuses from 400 as failures. */
async function send(
  [method, path]: readonly [method: string, path: string],
  name: string,
  expected: number,
  headers: Headers = {},
  body: string | null = null,
): Promise<RefinedResponse<'text'>> {
  const response = await http.asyncRequest(method, `${url}${path}`, body, {
    headers: { Authorization: `Bearer ${token}`, ...headers },
    tags: { name },
    responseType: 'text',
    timeout: '30s',
  });
  check(response, { [`${name}: status ${expected}`]: ({ status }) => status === expected });
  return response;
}

/** Records a write. Returns the new entity tag, which is empty after a delete; undefined if it was not acknowledged. */
function record(plan: string, { status, headers }: RefinedResponse<'text'>): string | undefined {
  if (status === 0 || status >= 500) unanswered.add(1, { plan });
  if (status < 200 || status >= 300) return undefined;
  const etag = headers['Etag'] ?? '';
  acknowledged.add(1, { plan, etag });
  return etag;
}

export async function createPlan(plan: Plan): Promise<string | undefined> {
  const request = ['POST', '/v1/plans'] as const;
  return record(plan.objectId, await send(request, 'create', 201, json, JSON.stringify(plan)));
}

export async function replacePlan(plan: Plan, etag: string): Promise<string | undefined> {
  const request = ['PUT', toPath(plan.objectId)] as const;
  const headers = { ...json, 'If-Match': etag };
  return record(plan.objectId, await send(request, 'replace', 200, headers, JSON.stringify(plan)));
}

/** Changes the copay with a merge patch. */
export async function patchCopay(id: string, etag: string, copay: number): Promise<string | undefined> {
  const headers = { 'Content-Type': 'application/merge-patch+json', 'If-Match': etag };
  const body = JSON.stringify({ planCostShares: { copay } });
  return record(id, await send(['PATCH', toPath(id)], 'patch', 200, headers, body));
}

export async function deletePlan(id: string, etag: string): Promise<string | undefined> {
  return record(id, await send(['DELETE', toPath(id)], 'delete', 204, { 'If-Match': etag }));
}

export async function readPlan(id: string, headers: Headers = {}): Promise<void> {
  const { body } = await send(['GET', toPath(id)], 'read', 200, headers);
  check(body, { 'read: returns the plan': (text) => Boolean(text?.includes(`"${id}"`)) });
}

/** Reads a plan that has not changed since it had this entity tag. */
export async function readUnchanged(id: string, etag: string): Promise<void> {
  await send(['GET', toPath(id)], 'conditional', 304, { 'If-None-Match': etag });
}

/** Searches the organisation's plans, with further parameters. Returns the text of the response. */
export async function searchPlans(parameters: string): Promise<string> {
  const path = `/v1/plans?org=${encodeURIComponent(org)}&${parameters}`;
  return (await send(['GET', path], 'search', 200)).body;
}

/** Quotes the organization's plans. Returns undefined if the request failed. */
export async function createQuote(request: Schemas['QuoteRequest']): Promise<Schemas['Quote'] | undefined> {
  const { status, body } = await send(['POST', '/v1/quotes'], 'quote', 200, json, JSON.stringify(request));
  return status === 200 ? JSON.parse(body) : undefined;
}

/** Imports plans, and throws if not all were written. */
export async function importPlans(plans: readonly Plan[]): Promise<{ id: string; etag: string }[]> {
  const lines = plans.map((plan) => `${JSON.stringify(plan)}\n`).join('');
  const headers = { 'Content-Type': 'application/x-ndjson' };
  const { status, body } = await send(['POST', '/v1/imports'], 'import', 200, headers, lines);
  const results = status === 200 ? body.split('\n').filter((line) => line !== '') : [];
  const written = results.flatMap((line) => {
    // `ImportLine` in the contract.
    const { objectId: id, etag } = JSON.parse(line) as { objectId?: string; etag?: string };
    return id === undefined || etag === undefined ? [] : [{ id, etag }];
  });
  for (const { id, etag } of written) acknowledged.add(1, { plan: id, etag });
  if (!check(written, { 'import: writes every line': ({ length }) => length === plans.length })) {
    const problem = results.find((line) => !line.includes('"etag"')) ?? `status ${status}`;
    throw new Error(`Only ${written.length} of ${plans.length} plans were imported: ${problem}`);
  }
  return written;
}

const json = { 'Content-Type': 'application/json' };

function toPath(plan: string): string {
  return `/v1/plans/${encodeURIComponent(plan)}`;
}
