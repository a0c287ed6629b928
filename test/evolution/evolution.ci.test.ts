import { afterAll, beforeAll, expect, test } from 'bun:test';
import { join } from 'node:path';
import { runCommand } from '../support/command.ts';
import { patience } from '../support/patience.ts';
import { call, indexingState, instance, search, until } from '../support/planbase.ts';
import { type Plan, planNumber, unique } from '../support/plans.ts';
import { openStack, type Stack } from '../support/stack.ts';
import { evolve } from './changes.ts';
import { copyTree, type Tree } from './tree.ts';

let tree: Tree;
/** Processes of the copy. */
const stacks: Stack[] = [];
let base = '';
let index = '';

beforeAll(() => {
  tree = copyTree(instance.root);
});
afterAll(async () => {
  await Promise.all(stacks.map((stack) => stack.stop()));
  tree.remove();
});

/** Opens an empty store for the copy. */
async function openStore(): Promise<Stack> {
  const stack = await openStack(patience, tree.folder);
  stacks.push(stack);
  return stack;
}

/** Starts the processes of a store, to which later requests go. */
async function serve(stack: Stack): Promise<void> {
  const roles = ['api', 'relay', 'search-consumer', 'history-consumer'] as const;
  // The search consumer is ready when it has created the index.
  const [api] = await Promise.all(roles.map((role) => stack.start(role)));
  [base, index] = [api?.url ?? '', await stack.index()];
}

const untilSearchable = (plan: string) =>
  until('the plan is searchable', 120_000, async () => (await indexingState(plan, base)) === 'searchable');

/** Returns the example plan with the new property. */
function planWith(copayMax: unknown): Plan {
  const plan = planNumber(unique());
  return { ...plan, planCostShares: Object.assign(plan.planCostShares, { copayMax }) };
}

// Each test continues the previous one. Together they follow a new property and a new child type from the contract on.

test('a new property and a new child type only need a change of the contract', async () => {
  tree.write('openapi.yaml', evolve(tree.read('openapi.yaml')));
  for (const step of [['generator/main.ts', 'generate'], ['packages/planbase-client/write-types.ts']])
    expect(await tree.run(process.execPath, ...step)).toMatchObject({ code: 0 });
});

test('the new property and child are typed in plans, patches and hits, and the sources still compile', async () => {
  tree.write(
    'src/copay-max.test-d.ts',
    `import type { components } from './routes/generated/types.ts';
type CopayMax = components['schemas']['MemberCostShare']['copayMax'];
export const amount: CopayMax = 40;
export const none: Pick<components['schemas']['MemberCostShare'], 'copayMax'> = {};
// @ts-expect-error must be a number
export const text: CopayMax = '40';

type Schemas = components['schemas'];
const rider = { _org: 'a', objectId: 'b', objectType: 'rider', monthlyFee: 5 } as const;
export const object: Schemas['PlanObject'] = rider;
export const part: Schemas['PartialPlan'] = { planCostShares: { copayMax: 1 }, riders: [{ objectId: 'b' }] };
export const removal: Schemas['PlanMergePatch'] = { planCostShares: { copayMax: null }, riders: null };
export const source: Schemas['HitSource'] = { copayMax: 1, monthlyFee: 5 };
export const benefit: Partial<Schemas['Benefit']> = { ownField: 1 };
export const byPath: Schemas['SearchQuery'] = { range: { 'riders.monthlyFee': { lt: 5 } } };
// @ts-expect-error must be a path of the plan
export const mistyped: Schemas['SearchQuery'] = { range: { 'rider.monthlyFee': { lt: 5 } } };
// @ts-expect-error must be a list
export const loose: Schemas['MergePatch'] = { riders: rider };
`,
  );
  const tsc = ['node', 'node_modules/@typescript/native/bin/tsc', '--noEmit'];
  for (const project of ['.', 'web'])
    expect(await tree.run(...tsc, '--project', project)).toEqual({ code: 0, output: '' });
});

test('the new property is validated', async () => {
  await serve(await openStore());
  for (const wrong of [-1, '40', null]) {
    const response = await call('POST', '/v1/plans', { base, body: planWith(wrong) });
    expect(response.status).toBe(422);
    expect(await response.json()).toMatchObject({ errors: [{ pointer: '/planCostShares/copayMax' }] });
  }
});

test('the new property is searchable', async () => {
  const [cheap, dear] = [planWith(40), planWith(90.5)];
  for (const body of [cheap, dear]) {
    expect((await call('POST', '/v1/plans', { base, body })).status).toBe(201);
    await untilSearchable(body.objectId);
  }
  const atLeast = (amount: number) =>
    search(
      { query: { has_child: { type: 'planCostShare', query: { range: { copayMax: { gte: amount } } } } } },
      index,
    );
  expect((await atLeast(90)).ids).toEqual([dear.objectId]);
  expect((await atLeast(40)).ids).toEqual([cheap.objectId, dear.objectId].sort());

  const body = {
    query: { range: { copayMax: { gte: 40 } } },
    sort: [{ copayMax: 'desc' }],
    aggs: { max: { stats: { field: 'copayMax' } } },
  };
  const result = await call('POST', '/v1/search', { base, body });
  expect(await result.json()).toMatchObject({
    hits: [{ planId: dear.objectId }, { planId: cheap.objectId }],
    aggregations: { max: { min: 40, max: 90.5 } },
  });
});

const own = planNumber(unique());
const rider = { _org: own._org, objectId: `dental-${own.objectId}`, objectType: 'rider', monthlyFee: 12 };
const withRider = { ...own, riders: [rider] };
const path = `/v1/plans/${own.objectId}`;
const headers = { 'if-match': '*' };

const readObject = async (id: string) => (await call('GET', `/v1/objects/${id}`, { base })).json();

async function findHits(query: object): Promise<{ objectId: string; relation: string }[]> {
  const response = await call('POST', '/v1/search', { base, body: { query, size: 100 } });
  expect(response.status).toBe(200);
  return ((await response.json()) as { hits: { objectId: string; relation: string }[] }).hits;
}

/** Returns the IDs of the plans that have a rider with this fee. */
async function findByFee(monthlyFee: number): Promise<string[]> {
  const hits = await findHits({ has_child: { type: 'rider', query: { term: { monthlyFee } } } });
  return hits.map(({ objectId }) => objectId).sort();
}

/** The revision that has patched the child. */
let patched = '';

test('the new child is written, patched, and read by its ID', async () => {
  expect((await call('POST', '/v1/plans', { base, body: withRider })).status).toBe(201);
  const body = { riders: [{ objectId: rider.objectId, monthlyFee: 15 }] };
  const response = await call('PATCH', path, { base, body, headers });
  expect(response.status).toBe(200);
  patched = response.headers.get('etag')?.slice(1, -1) ?? '';
  expect(await readObject(rider.objectId)).toEqual({ ...rider, monthlyFee: 15 });
});

test('the new child needs neither an ID nor a type, and keeps its ID when it is sent again', async () => {
  const plan = { ...planNumber(unique()), riders: [{ monthlyFee: 7 }] };
  const ownPath = `/v1/plans/${plan.objectId}`;
  const created = await call('POST', '/v1/plans', { base, body: plan });
  expect((await created.json()).riders).toEqual([
    { ...rider, objectId: `${plan.objectId}:rider`, monthlyFee: 7 },
  ]);
  for (const method of ['PUT', 'PATCH']) {
    const again = await call(method, ownPath, { base, body: plan, headers });
    expect(again.headers.get('etag')).toBe(created.headers.get('etag'));
  }
  await call('DELETE', ownPath, { base, headers: { ...headers, prefer: 'wait=30' } });
});

test('the new child finds its plan, and is a hit like any other object', async () => {
  await untilSearchable(own.objectId);
  expect(await findByFee(15)).toEqual([own.objectId]);
  const asking = [
    { term: { relation: 'rider' } },
    { term: { objectType: 'rider' } },
    { term: { monthlyFee: 15 } },
  ];
  for (const query of [...asking, { ids: { values: [rider.objectId] } }])
    expect(await findHits(query)).toMatchObject([{ relation: 'rider', source: { monthlyFee: 15 } }]);
  const all = await findHits({ term: { planId: own.objectId } });
  expect(all.map(({ relation }) => relation)).toContain('rider');
});

test('the new child and the new property have paths', async () => {
  const body = {
    query: { nested: { path: 'riders', query: { term: { 'riders.monthlyFee': 15 } } } },
    aggs: { riders: { nested: { path: 'riders' }, aggs: { fees: { sum: { field: 'riders.monthlyFee' } } } } },
  };
  expect(await (await call('POST', '/v1/search', { base, body })).json()).toMatchObject({
    hits: [{ objectId: own.objectId }],
    aggregations: { riders: { aggregations: { fees: { value: 15 } } } },
  });
  const sorted = await call('POST', '/v1/search', {
    base,
    body: { sort: [{ 'planCostShares.copayMax': 'desc' }] },
  });
  expect(await sorted.json()).toMatchObject({ hits: [{ sort: [90.5] }, { sort: [40] }, { sort: [null] }] });
});

test('joins with the new child are rewritten, and have the same results', async () => {
  const options = ['--path-ignore-patterns=none', '--timeout=240000', '--test-name-pattern=random searches'];
  const result = await tree.run(process.execPath, 'test', ...options, './test/search/joins.test.ts');
  expect(result).toMatchObject({ code: 0, output: expect.stringContaining('2 pass') });
});

test('a copy of the plan has a child of its own', async () => {
  const { copyPlan } = await import(join(tree.folder, 'web/admin/sheet/new-plan.ts'));
  const body = copyPlan(await readObject(own.objectId), { id: 'copy', planYear: undefined }, '2026-12-01');
  expect((await call('POST', '/v1/plans', { base, body })).status).toBe(201);
  expect(await readObject('copy:rider-1')).toEqual({ ...rider, objectId: 'copy:rider-1', monthlyFee: 15 });
});

test('the patch of the child is undone, and a later change stays', async () => {
  await call('PATCH', path, { base, body: { planType: 'EPO' }, headers });
  const response = await call('POST', `${path}/revisions/${patched}/undo`, { base, headers });
  expect(await response.json()).toEqual({ ...withRider, planType: 'EPO' });
});

test('the child is backed up and restored', async () => {
  const backup = join(tree.folder, 'backup');
  const restored = await openStore();
  expect(await runCommand(['backup', backup], stacks[0]?.settings, tree.folder)).toMatchObject({ code: 0 });
  expect(await runCommand(['restore', backup], restored.settings, tree.folder)).toMatchObject({ code: 0 });
  await serve(restored);
  expect(await readObject(rider.objectId)).toEqual(rider);
  for (const plan of [own.objectId, 'copy']) await untilSearchable(plan);
  expect([await findByFee(12), await findByFee(15)]).toEqual([[own.objectId], ['copy']]);
});
