import { expect, test } from 'bun:test';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { openCatalog, toComparable } from './plain-index.ts';
import { makeStructuredPlan, makeStructureSearch, structureMapping } from './random-structure.ts';
import { runCases } from './run-cases.ts';

const searches = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 1_500 : 100;
const seed = Number(process.env['PLANBASE_TEST_SEED'] ?? 1);
const { search, searchPlain } = await openCatalog(seed, 25, makeStructuredPlan, structureMapping);

test('random queries, sorts, and aggregations on structure have the results of a plain index with nested lists', async () => {
  const random = makeRandom(seed);
  let withHits = 0;
  await runCases(searches, async () => {
    const { body, plainBody } = makeStructureSearch(random);
    const shown = JSON.stringify(body);
    const [found, expected] = await Promise.all([search(body), searchPlain(plainBody)]);
    if (found.status !== 200) {
      // Only a list makes a search ambiguous, and never the single objects `rider` and `cap`.
      expect(found.error?.reason, shown).toMatch(
        /(several conditions on the list|would (count|test) all( items of)?) (benefits|\S*(tiers|rates))[., ]/,
      );
      return;
    }
    expect(toComparable(found), shown).toEqual(toComparable(expected));
    if (found.hits.hits.length > 0) withHits++;
  });
  expect(withHits).toBeGreaterThan(searches / 3);
});
