/**
 * The back end of a portal for health plans:
 *
 *   GET /plans?state=TX&service=primary-care   plans that cover the service, by its copay
 *   GET /plans/ID                              one plan, from a copy that works while Planbase does not
 *   PUT /plans/ID/copays/primary-care          changes what members pay for a service; the body is the amount
 *
 * Anybody on this machine may call it: put your sign-in in front. docs/store/api.md explains the settings.
 */
// In your own project, import it from 'planbase-client'.
import { connect, type Plan, PlanbaseError, take } from '../../packages/planbase-client/index.ts';

const { PLANBASE_URL: url = '', PLANBASE_TOKEN_URL: tokenUrl = '', PLANBASE_TOKEN_REQUEST } = process.env;
const { PLANBASE_CLIENT_ID: clientId = '', PLANBASE_CLIENT_SECRET: clientSecret = '' } = process.env;
const parameters = Object.fromEntries(new URLSearchParams(PLANBASE_TOKEN_REQUEST));
const client = connect({ url, auth: { tokenUrl, clientId, clientSecret, parameters } });
// An ID is unique only within its organization. So the portal shows one, even if its token may see them all.
const planbase = client.with({ org: (await take(client.http.GET('/v1/me'))).org });

async function listPlans(query: URLSearchParams): Promise<Response> {
  const service = query.get('service') ?? 'primary-care';
  const cursor = query.get('cursor');
  const { data, error, response } = await planbase.http.GET('/v1/plans', {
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

class NoServiceError extends Error {}

async function changeCopay(objectId: string, service: string, copay: number): Promise<Response> {
  const { plan } = await planbase.plans.update(objectId, ({ benefits }) => {
    const benefit = benefits?.find(({ code }) => code === service);
    if (benefit === undefined) throw new NoServiceError('The plan does not have this service.');
    benefit.copay = copay;
    // The price as a file had it.
    benefit.text = `$${copay}`;
  });
  return Response.json(plan);
}

let copy = new Map<string, Plan>();

/** Copies all plans. Returns the changes that follow. */
async function copyAll() {
  const all = planbase.export();
  copy = new Map(await Array.fromAsync(all, ({ plan }) => [plan.objectId, plan] as const));
  return planbase.changes({ since: all.since });
}

async function catchUp(): Promise<void> {
  try {
    for await (const { objectId, plan } of changes) {
      if (plan === null) copy.delete(objectId);
      else copy.set(objectId, plan);
    }
  } catch (error) {
    if (!(error instanceof PlanbaseError && error.code === 'too-old')) throw error;
    // Planbase no longer has all changes since then.
    changes = await copyAll();
  }
}

let changes = await copyAll();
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
  error(error) {
    if (error instanceof NoServiceError) return new Response(error.message, { status: 404 });
    if (!(error instanceof PlanbaseError)) throw error;
    return Response.json({ ...error.problem, detail: error.message }, { status: error.status || 502 });
  },
});
console.log(`The portal is listening on ${server.url}`);
for (;;) {
  await catchUp().catch((error) => console.error('The copy is not up to date:', error));
  await Bun.sleep(1_000);
}
