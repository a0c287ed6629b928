import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { type Plan, planNumber } from '../support/plans.ts';
import { cutAfter } from '../support/proxy.ts';
import { type Customer, type Gateway, newCustomer } from './customer.ts';

const folder = makeFolder();
let customer: Customer;

/** Makes a new customer with this many plans in a file of its own. */
async function begin(count: number, gateway?: Gateway) {
  customer = newCustomer(gateway);
  const { org } = customer;
  const plans = Array.from(
    { length: count },
    (_, i): Plan =>
      JSON.parse(JSON.stringify(planNumber(`${org}-${i}`)).replaceAll('"example.com"', `"${org}"`)),
  );
  const file = join(folder, `${org}.ndjson`);
  const save = () => Bun.write(file, plans.map((plan) => `${JSON.stringify(plan)}\n`).join(''));
  await save();
  return { plans, file, save };
}

function start(path: string, env = {}, ...options: string[]) {
  return Bun.spawn(['python3', 'examples/sync/sync.py', ...options, path], {
    env: { ...process.env, ...customer.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

const sync = (...args: Parameters<typeof start>) => readEnd(start(...args));

const done = { code: 0, output: '' };
const byId = (a: Plan, b: Plan) => a.objectId.localeCompare(b.objectId);

async function listStored(): Promise<Plan[]> {
  const lines = await (await customer.as('ann', 'GET', '/v1/exports')).text();
  return lines
    .split('\n')
    .filter(Boolean)
    .map((line): Plan => JSON.parse(line))
    .sort(byId);
}

/** Returns how many writes have changed something. */
async function countChanges(): Promise<number> {
  const answer = await customer.as('ann', 'GET', '/v1/changes?limit=1000');
  return ((await answer.json()) as { items: unknown[] }).items.length;
}

test('creates, replaces and deletes plans, also if a service moves from one to another', async () => {
  const { plans, save } = await begin(4);
  expect(await sync(folder)).toMatchObject(done);
  expect(await listStored()).toEqual(plans.toSorted(byId));

  plans.pop();
  const [first, second, third] = plans;
  if (!first || !second || !third) throw new Error('there are three plans');
  [first.linkedPlanServices, second.linkedPlanServices] = [second.linkedPlanServices, []];
  await save();
  expect(await sync(folder)).toMatchObject(done);
  expect(await listStored()).toEqual(plans.toSorted(byId));
  expect(await countChanges()).toBe(4 + 3);

  plans.length = 0;
  await save();
  const { code, output } = await sync(folder, {}, '--max-delete', '2');
  expect([code, output]).toEqual([1, expect.stringContaining('see --max-delete')]);
  expect(await listStored()).toHaveLength(1);
});

test('can be killed, and two copies at once write each plan once', async () => {
  let writes = 0;
  const { plans, file } = await begin(40, async ({ method }, forward) => {
    if (method === 'PUT' && ++writes === 20) killed.kill('SIGKILL');
    return forward();
  });
  const killed = start(file);
  expect(await killed.exited).toBe(137);
  expect(await countChanges()).toBeLessThan(40);
  expect(await Promise.all([sync(file), sync(file)])).toMatchObject([done, done]);
  expect(await listStored()).toEqual(plans.toSorted(byId));
  expect(await countChanges()).toBe(40);
});

test('repeats requests that were not answered or may succeed later', async () => {
  const later = (status: number) => new Response('{}', { status, headers: { 'retry-after': '1' } });
  // By the last digit of the plan.
  const faults = new Map<string | undefined, Gateway>([
    ['1', async () => later(429)],
    ['2', async () => later(503)],
    // The outcome is unknown to the client: the plan was written.
    ['3', async (_, forward) => ((await forward()).ok ? later(503) : later(500))],
  ]);
  const { plans, file } = await begin(6, async (request, forward, body) => {
    const digit = request.method === 'PUT' ? request.url.at(-1) : undefined;
    const fault = faults.get(digit);
    faults.delete(digit);
    return fault === undefined ? forward() : fault(request, forward, body);
  });
  // Closes a connection after the plan was written.
  const proxy = await cutAfter(new URL(customer.url), `PUT /v1/plans/${plans[0]?.objectId}`);
  const result = await sync(file, { PLANBASE_URL: proxy.url });
  expect(result).toMatchObject(done);
  expect(result.errors.trim().split('\n')).toHaveLength(4);
  expect(await listStored()).toEqual(plans.toSorted(byId));
  expect(await countChanges()).toBe(6);
});

test('keeps what somebody else has changed, even while it runs', async () => {
  const patch = (plan: Plan | undefined) =>
    customer.as('ann', 'PATCH', `/v1/plans/${plan?.objectId}`, {
      headers: { 'if-match': '*', 'content-type': 'application/json' },
      body: '{"planType":"corrected"}',
    });
  let isRunning = false;
  const { plans, file, save } = await begin(3, async ({ method }, forward) => {
    if (isRunning && method === 'PUT') await patch(plans[1]);
    return forward();
  });
  expect(await sync(file)).toMatchObject(done);

  expect((await patch(plans[0])).status).toBe(200);
  isRunning = true;
  for (const plan of plans) plan.planType = 'new';
  await save();
  const { code, output } = await sync(file);
  const kept = plans
    .slice(0, 2)
    .map(({ objectId, _org }) => `${objectId}: kept, because ann changed it last (${_org})`);
  expect([code, ...output.trim().split('\n').sort()]).toEqual([1, ...kept]);
  expect((await listStored()).map(({ planType }) => planType)).toEqual(['corrected', 'corrected', 'new']);

  isRunning = false;
  expect(await sync(file, {}, '--overwrite')).toMatchObject(done);
  expect(await listStored()).toEqual(plans);
});
