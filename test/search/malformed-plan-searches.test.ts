import { expect, test } from 'bun:test';
import { compilePlanSearch } from '../../src/handlers/elastic/request.ts';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { openCatalog } from './plain-index.ts';
import { makeCatalogSearch } from './random-catalog.ts';
import { runCases } from './run-cases.ts';

const searches = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 20_000 : 750;
const random = makeRandom(Number(process.env['PLANBASE_TEST_SEED'] ?? 1));
const { search } = await openCatalog(1, 5);

const oddNames = [
  ...['', '__proto__', 'constructor', 'a/b~', '\ud800', '*', '\\', 'now+99999y', '_id', '_score'],
  ...[
    'benefits',
    'planName',
    'copay',
    'attributes',
    'custom',
    'custom.a.b',
    'premiums',
    'planCostShares.state',
  ],
  ...['boost', 'missing', 'fuzziness', 'inner_hits', 'search_after', 'highlight', 'aggs', 'nested'],
];
const oddValues = [
  null,
  true,
  0,
  -1,
  0.5,
  1e308,
  [],
  [[]],
  [null],
  {},
  { toString: 1, valueOf: 1 },
  ...oddNames,
];

function listSlots(holder) {
  if (typeof holder !== 'object' || holder === null) return [];
  return Object.entries(holder).flatMap(([name, value]) => [{ holder, name, value }, ...listSlots(value)]);
}

/** Replaces, renames, or adds one property, with something odd or with another part of the same search. */
function damage(body) {
  const slots = listSlots(body);
  const { holder, name, value } = random.pick(slots);
  const otherValue = structuredClone(random.chance(0.7) ? random.pick(oddValues) : random.pick(slots).value);
  const otherName = random.chance(0.7) ? random.pick(oddNames) : random.pick(slots).name;
  const change = Array.isArray(holder) ? 'replace' : random.pick(['replace', 'replace', 'rename', 'add']);
  if (change === 'rename') delete holder[name];
  const property = { value: change === 'rename' ? value : otherValue, enumerable: true, configurable: true };
  Object.defineProperty(holder, change === 'replace' ? name : otherName, property);
}

/** Returns the object that has, or should have, the property at a pointer. */
function findHolder(body, pointer) {
  const steps = pointer.split('/').slice(1, -1);
  return steps.reduce((within, step) => within?.[step.replaceAll('~1', '/').replaceAll('~0', '~')], body);
}

test('a damaged search is either answered, or refused at a place that its client wrote', async () => {
  const counts = { answered: 0, refused: 0 };
  await runCases(searches, async () => {
    const body = makeCatalogSearch(random);
    if (random.chance(0.2)) body.highlight = { fields: { planName: { fragment_size: 20 } } };
    if (random.chance(0.2)) Object.assign(body, { from: 0, search_after: body.sort.map(() => null) });
    damage(body);
    const shown = JSON.stringify(body);
    let faults = [];
    expect(() => {
      faults = compilePlanSearch({ all: true }, body, { hasTypedKeys: false, timeoutMs: 1 }).faults ?? [];
    }, shown).not.toThrow();
    for (const { pointer } of faults)
      expect(findHolder(body, pointer), `${pointer} in ${shown}`).toBeDefined();
    counts[faults.length > 0 ? 'refused' : 'answered']++;
    if (faults.length > 0) return;
    const { status, error, _shards } = await search(body);
    // The route refuses some JSON before it is translated, such as an unpaired surrogate.
    if (status !== 400) expect({ error, failed: _shards?.failed }, shown).toEqual({ failed: 0 });
  });
  expect(Math.min(counts.answered, counts.refused)).toBeGreaterThan(searches / 50);
});
