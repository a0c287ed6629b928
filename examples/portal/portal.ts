/**
 * The back end of a portal for health plans:
 *
 *   GET /plans?state=TX&service=primary-care   plans that cover the service, by its copay
 *   GET /plans/ID                              one plan, from a copy that works while Planbase does not
 *   PUT /plans/ID/copays/primary-care          changes what members pay for a service; the body is the amount
 *
 * Anybody on this machine may call it: put your sign-in in front. docs/store/api.md explains the settings.
 */
import createClient from 'openapi-fetch';
// Made by: npx openapi-typescript $PLANBASE_URL/openapi.json -o planbase.ts
import type { components, paths } from './planbase';

type Schemas = components['schemas'];

const { PLANBASE_URL = '', PLANBASE_TOKEN_URL = '', PLANBASE_TOKEN_REQUEST } = process.env;
const { PLANBASE_CLIENT_ID, PLANBASE_CLIENT_SECRET } = process.env;
let token = { text: '', untilMs: 0 };

// The second type leaves out event streams, which this client does not read.
const planbase = createClient<paths, `application/${string}`>({ baseUrl: PLANBASE_URL });
planbase.use({
  async onRequest({ request }) {
    if (token.untilMs < Date.now() + 60_000) token = await fetchToken();
    request.headers.set('authorization', `Bearer ${token.text}`);
  },
});

async function fetchToken() {
  const response = await fetch(PLANBASE_TOKEN_URL, {
    method: 'POST',
    headers: { authorization: `Basic ${btoa(`${PLANBASE_CLIENT_ID}:${PLANBASE_CLIENT_SECRET}`)}` },
    body: new URLSearchParams(PLANBASE_TOKEN_REQUEST),
  });
  if (!response.ok) throw new Error(`no token: ${await response.text()}`);
  const answer: { access_token: string; expires_in: number } = await response.json();
  return { text: answer.access_token, untilMs: Date.now() + answer.expires_in * 1_000 };
}

async function listPlans(query: URLSearchParams): Promise<Response> {
  const service = query.get('service') ?? 'primary-care';
  const cursor = query.get('cursor');
  const { data, error, response } = await planbase.GET('/v1/plans', {
    params: {
      query: {
        state: query.getAll('state'),
        service,
        sort: 'serviceCopay',
        include: ['plan'],
        ...(cursor && { cursor }),
      },
    },
  });
  return Response.json(data ?? error, { status: response.status });
}

async function changeCopay(objectId: string, service: string, copay: number): Promise<Response> {
  const path = { objectId };
  for (;;) {
    const plan = await planbase.GET('/v1/plans/{objectId}', {
      params: { path, header: { 'Cache-Control': 'no-cache' } },
    });
    if (plan.error) return Response.json(plan.error, { status: plan.response.status });
    const benefit = plan.data.benefits?.find(({ code }) => code === service);
    if (benefit === undefined) return new Response('The plan does not have this service.', { status: 404 });
    const { data, error, response } = await planbase.PATCH('/v1/plans/{objectId}', {
      params: { path, header: { 'If-Match': plan.response.headers.get('etag') ?? '' } },
      // `text` is the price as a file had it.
      body: {
        benefits: [{ objectId: benefit.objectId, copay, text: `$${copay}` }],
      } satisfies Schemas['PartialPlan'],
    });
    // 412: somebody has changed the plan since it was read. Look at it again.
    if (response.status !== 412) return Response.json(data ?? error, { status: response.status });
  }
}

let copy = new Map<string, Schemas['Plan']>();

/** Copies all plans. Returns the position from which to follow the changes. */
async function copyAll(): Promise<string> {
  const { data, error, response } = await planbase.GET('/v1/exports', {
    params: { query: { hasMarks: true } },
    parseAs: 'text',
  });
  if (error) throw new Error(error.detail);
  const lines: Schemas['ExportLine'][] = data
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  if (!lines.some((line) => 'complete' in line)) throw new Error('the export broke off');
  copy = new Map(lines.flatMap((line) => ('objectId' in line ? [[line.objectId, line]] : [])));
  return response.headers.get('change-token') ?? '';
}

async function followChanges(since: string | undefined): Promise<never> {
  for (;;) {
    try {
      since ??= await copyAll();
      const { data, error, response } = await planbase.GET('/v1/changes', { params: { query: { since } } });
      for (const { objectId, plan } of data?.items ?? []) {
        if (plan === null) copy.delete(objectId);
        else copy.set(objectId, plan);
      }
      since = response.headers.get('change-token') ?? since;
      // 410: Planbase no longer has all changes since then. Copy all plans again.
      if (response.status === 410) since = undefined;
      else if (error) throw new Error(error.detail);
      else if (data.items.length === 0) await Bun.sleep(1_000);
    } catch (error) {
      console.error('The copy is not up to date:', error);
      await Bun.sleep(5_000);
    }
  }
}

const start = await copyAll();
const server = Bun.serve({
  hostname: '127.0.0.1',
  port: process.env['PORT'] ?? 8080,
  routes: {
    '/plans': ({ url }) => listPlans(new URL(url).searchParams),
    '/plans/:id': ({ params }) => {
      const plan = copy.get(params.id);
      return plan ? Response.json(plan) : new Response('There is no such plan.', { status: 404 });
    },
    '/plans/:id/copays/:service': {
      PUT: async (request) =>
        changeCopay(request.params.id, request.params.service, Number(await request.text())),
    },
  },
});
console.log(`The portal is listening on ${server.url}`);
await followChanges(start);
