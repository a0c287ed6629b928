import { afterAll, beforeAll, expect, test } from 'bun:test';
import { call, indexingState, instance, search, until } from '../support/planbase.ts';
import { type Plan, planNumber, unique } from '../support/plans.ts';
import { openStack, type Stack } from '../support/stack.ts';
import { copyTree, type Tree } from './tree.ts';

let tree: Tree;
/** Processes of the copy. */
let stack: Stack | undefined;
let base = '';
let index = '';

beforeAll(() => {
  tree = copyTree(instance.root);
});
afterAll(async () => {
  await stack?.stop();
  tree.remove();
});

/** Returns the example plan with the new property. */
function planWith(copayMax: unknown): Plan {
  const plan = planNumber(unique());
  return { ...plan, planCostShares: Object.assign(plan.planCostShares, { copayMax }) };
}

// Each test continues the previous one. Together they follow a new property from the contract to a search.

test('a new property only needs a change of the contract', async () => {
  const org = "        _org: { $ref: '#/components/schemas/Org' }\n";
  const copay = `        copay: { $ref: '#/components/schemas/Amount' }\n${org}`;
  const copayMax = '        copayMax: { type: number, minimum: 0, x-index: { type: double } }\n';
  tree.edit('openapi.yaml', copay, copay + copayMax);
  const { code, output } = await tree.run(process.execPath, 'generator/main.ts', 'generate');
  expect({ code, output }).toMatchObject({ code: 0 });
});

test('the new property is typed', async () => {
  tree.write(
    'src/copay-max.test-d.ts',
    `import type { components } from './routes/generated/types.ts';
type CopayMax = components['schemas']['MemberCostShare']['copayMax'];
export const amount: CopayMax = 40;
export const none: Pick<components['schemas']['MemberCostShare'], 'copayMax'> = {};
// @ts-expect-error must be a number
export const text: CopayMax = '40';
`,
  );
  const include = ['src/main.ts', 'src/**/*.d.ts', 'src/copay-max.test-d.ts'];
  tree.write('source.json', JSON.stringify({ extends: './tsconfig.json', include }));
  const check = await tree.run('node_modules/.bin/tsc', '--noEmit', '--project', 'source.json');
  expect(check).toEqual({ code: 0, output: '' });
});

test('the new property is validated', async () => {
  stack = await openStack({}, tree.folder);
  const { start } = stack;
  // The consumer is ready when it has created the index.
  const [api] = await Promise.all([start('api'), start('relay'), start('search-consumer')]);
  [base, index] = [api.url, await stack.index()];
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
    await until(
      'the plan is searchable',
      120_000,
      async () => (await indexingState(body.objectId, base)) === 'searchable',
    );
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
