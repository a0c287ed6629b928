import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { canonical } from '../../../src/lib/json/canonical.ts';
import { randomCustoms, toStructuredPlan } from '../../../test/fixtures/random-structures.ts';
import { toCsv } from '../../sheets/csv.ts';
import { MemoryStore } from '../store.fixture.ts';
import { convertCatalog, exportCatalog } from './catalog.fixture.ts';
import { CatalogTable } from './catalog-table.ts';

const toPlan = (custom, key = 'P') => toStructuredPlan('example.com', key, [custom, {}, {}]);
const toSheet = (cell) =>
  toCsv(['plan', 'planYear', 'planType', 'deductible', 'custom x (json)']) +
  toCsv(['P', '2027', 'PPO', '900', cell]);

const omitEmptyLists = (custom) =>
  Object.fromEntries(Object.entries(custom).filter(([, value]) => canonical(value) !== '[]'));

test('a blank cell keeps an empty list, which looks the same, unless its column has JSON', async () => {
  const stored = [toPlan({ x: [] })];
  const edit = async (type) =>
    (await convertCatalog(toSheet('').replace('(json)', type), {}, stored, true, true)).plans[0].custom?.x;
  expect(await edit('(list)')).toEqual([]);
  expect(await edit('(json)')).toBeUndefined();
});

test.each(['csv', 'xlsx'])(
  'an export as %s carries random structures into other stored ones',
  async (kind) => {
    const pairs = fc.array(fc.tuple(randomCustoms, randomCustoms), { minLength: 1, maxLength: 4 });
    const property = fc.asyncProperty(pairs, async (all) => {
      const stored = all.map(([[custom]], at) => toPlan(omitEmptyLists(custom), `P${at}`));
      const edited = all.map(([, [custom]], at) => toPlan(custom, `P${at}`));
      const file = await exportCatalog(edited, kind);
      const again = await convertCatalog(file, {}, edited, true);
      expect({ plans: canonical(again.plans), said: again.said }).toEqual({
        plans: canonical(edited),
        said: [],
      });
      // So many cells change that a row may seem to have slipped, which is confirmed.
      const { plans } = await convertCatalog(file, {}, stored, true, true);
      const shown = new Set(edited.flatMap(({ custom }) => Object.keys(custom)));
      const expected = edited.map((plan, at) => {
        const kept = Object.entries(stored[at].custom).filter(([name]) => !shown.has(name));
        return { ...plan, custom: { ...Object.fromEntries(kept), ...plan.custom } };
      });
      expect(canonical(plans)).toBe(canonical(expected));
    });
    await fc.assert(property, { numRuns: 30 });
  },
);

test.each(['csv', 'xlsx'])(
  'an export as %s names a value that no cell can hold, and its import keeps it',
  async (kind) => {
    const toValue = (length) => {
      const items = Array(33).fill({ a: 'a'.repeat(970) });
      return [...items, { a: 'a'.repeat(length - canonical([...items, { a: '' }]).length) }];
    };
    const stored = [toPlan({ fits: toValue(32_767), long: toValue(32_768) })];
    const table = new CatalogTable();
    table.add({ plan: stored[0] });
    expect(table.omission).toContain(
      '32,767 characters, so the table leaves out these custom fields: long of example.com:P:2027.',
    );
    const file = await exportCatalog(stored, kind);
    expect(await convertCatalog(file, {}, stored, true)).toMatchObject({ plans: stored, said: [] });
    expect((await convertCatalog(file, {}, [toPlan({})])).plans[0].custom).toEqual({ fits: toValue(32_767) });
  },
);

test.each(
  [
    ['{"a":[{"b":1},{"b":null}]}', 'has a fault at a, item 2, b, which must not be null'],
    ['{"a":""}', 'must not be empty'],
    ['{"a b":1}', 'has the name "a b"'],
    ['{"__proto__":1}', 'has the name "__proto__"'],
    ['{"a":1,"a":2}', 'each name once'],
    ['[[1]]', 'must not have a list as an item'],
    ['[{},1]', 'only objects'],
    ['{"keyword":1}', 'another name'],
    ['{"a":{"a":{"a":{"a":{"a":1}}}}}', 'at most 5 names'],
    ['[{"a":[{"a":[{}]}]}]', 'at most 2 lists'],
    [`{"a":"${'a'.repeat(1_001)}"}`, 'more than 1,000 characters'],
    [`{"a":[${Array(101).fill(1)}]}`, 'more than 100 items'],
    [`{${Array.from({ length: 101 }, (_, at) => `"a${at}":1`)}}`, 'more than 100 fields'],
    ['['.repeat(5_000) + ']'.repeat(5_000), 'is not JSON'],
  ].map((row) => row.toReversed()),
)('a JSON cell that cannot be stored is named with the words: %s', async (words, cell) => {
  const { plans, said } = await convertCatalog(toSheet(cell));
  expect(plans[0].custom).toBeUndefined();
  expect(said).toEqual([expect.stringContaining(words)]);
  expect(said[0]).toStartWith('plans.csv row 2, custom x (json): ');
});

test('a cell with its names in another order is no change', async () => {
  const stored = toPlan({ x: { a: 1, b: 2 } });
  expect((await convertCatalog(toSheet('{ "b": 2, "a": 1 }'), {}, [stored])).plans[0]).toBe(stored);
});

test('a text column beside a stored object does not take its name for a value', async () => {
  const sheet = toSheet('[object Object]').replace('(json)', '(text)');
  const stored = toPlan({ x: [{ toString: 1 }] });
  expect((await convertCatalog(sheet, {}, [stored])).plans[0].custom).toEqual({ x: '[object Object]' });
});

test('an edit inside an object stays when the next sheet changes that object', async () => {
  const store = new MemoryStore();
  const load = (cell) => store.import({ 'plans.csv': toSheet(cell) });
  await load('{"fee":30,"kind":"dental"}');
  await load('{"fee":31,"kind":"dental"}');
  store.edit('P', ({ custom }) => Object.assign(custom.x, { kind: 'vision' }), { actor: 'bob' });
  const { said } = await load('{"fee":32,"kind":"dental"}');
  expect(store.plans.P.custom.x).toEqual({ fee: 31, kind: 'vision' });
  expect(said).toContain(
    'Custom field x.kind stays "vision": it was edited by bob, and the file says "dental"',
  );
});
