import { expect, test } from 'bun:test';
import { toCatalog } from './catalog.ts';
import { makeLists } from './drugs.fixture.ts';
import { openLists } from './lists.ts';
import { commonGenerics, dropDoubtfulTiers, findLosses, findShortLists } from './plausibility.ts';

const [first, second] = ['11111TX0010001', '11111TX0010002'];
const range = (from, length) => Array.from({ length }, (_, at) => from + at);
const toRows = (codes, tier = 'GENERIC', more = {}) => codes.map((code) => [code, tier, more]);

const brands = ['ELIQUIS', 'XARELTO', 'JANUVIA', 'OZEMPIC', 'TRELEGY ELLIPTA'].map((name, at) => ({
  name,
  products: [{ rxcui: `${1 + at}` }, { rxcui: `${11 + at}` }],
}));
const antibody = { name: 'Examplumab', products: range(100, 75).map((code) => ({ rxcui: `${code}` })) };
const catalog = toCatalog({ items: [...brands, antibody] });
/** Just passes each test. */
const least = [...commonGenerics.slice(4), ...range(1, 5), ...range(100, 75), ...range(1_000, 2_384)];
const replace = (code, ...others) => [...least.filter((each) => each !== code), ...others];

test.each([
  ['drugs', 2_499, replace(1_000)],
  ['common-generics', 35, replace(commonGenerics[4], 999)],
  // Two strengths of a brand count once.
  ['common-brands', 4, replace(1, 12)],
  ['targeted-drugs', 74, replace(100, 999)],
])('each list of an insurer needs enough %s', (name, found, codes) => {
  expect(findShortLists(makeLists({ [first]: toRows(least), [second]: toRows(codes) }), catalog)).toEqual([
    { planIds: [second], shortfalls: [{ test: name, found, least: found + 1 }] },
  ]);
});

test('a list is not blamed for drugs that the catalog lacks', () => {
  const lists = makeLists({ [first]: toRows([...commonGenerics, ...range(1_000, 2_500)]) });
  expect(findShortLists(lists, toCatalog())).toEqual([]);
  expect(findShortLists(lists, toCatalog({ items: brands }))[0].shortfalls).toMatchObject([
    { test: 'common-brands' },
  ]);
});

const hundred = toRows(range(1, 100));

test.each([
  ['a tenth of its drugs', { [second]: toRows(range(11, 90)) }, [first, second], undefined],
  ['more than a tenth, despite new drugs', { [second]: toRows(range(12, 200)) }, [first, second], 11],
  ['its list', {}, [first, second], 100],
  ['its list, but no longer exists', {}, [first], undefined],
])('only a large loss of listed drugs is reported: a plan loses %s', (_, next, existing, lost) => {
  const earlier = makeLists({ [first]: hundred, [second]: hundred });
  expect(findLosses(earlier, makeLists({ [first]: hundred, ...next }), new Set(existing))).toEqual(
    lost === undefined ? [] : [{ planIds: [second], lost, before: 100 }],
  );
});

const toFreeTier = (tier, restricted, others) => [
  ...toRows(range(1, restricted), tier, { needsPriorAuthorization: true }),
  ...toRows(range(1_000, others), tier),
];

test.each([
  ['ZERO-COST-SHARE-PREVENTIVE', 10, 10, false],
  ['ZERO-COST-SHARE-PREVENTIVE', 11, 10, true],
  ['ACA-PREVENTIVE', 250, 900, false],
  ['ACA-PREVENTIVE', 251, 900, true],
  ['TIER-ZERO', 11, 10, true],
  ['SPECIALTY', 300, 0, false],
])('%s with %d restricted and %d other drugs is dropped: %p', (tier, restricted, others, isDropped) => {
  const { dropped } = dropDoubtfulTiers(makeLists({ [first]: toFreeTier(tier, restricted, others) }));
  expect(dropped).toEqual(
    isDropped ? [{ planIds: [first], tier, drugs: restricted + others, restricted }] : [],
  );
});

test('a dropped tier stays in other lists, and its drugs stay listed with their restrictions', () => {
  const plans = {
    [first]: [...toFreeTier('PREVENTIVE', 4, 1), [2, 'BRAND'], [9, 'GENERIC']],
    [second]: toFreeTier('PREVENTIVE', 1, 2),
  };
  const lists = openLists(dropDoubtfulTiers({ ...makeLists(plans), lacksYears: true }).lists);
  expect(['1', '2', '9'].map((code) => lists.get(first).find(code))).toMatchObject([
    { tiers: [], price: [], needsPriorAuthorization: true },
    { tiers: ['BRAND'] },
    { tiers: ['GENERIC'] },
  ]);
  expect([lists.get(second).find('1').price, lists.get(second).lacksYears]).toEqual(['free', true]);
});
