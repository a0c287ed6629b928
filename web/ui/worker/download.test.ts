import { expect, test } from 'bun:test';
import { strFromU8, unzipSync } from 'fflate';
import { makeVariants } from '../../../files/checks/variants.fixture.ts';
import { download } from './download.ts';

const variants = makeVariants((plan) => Object.assign(plan, { validFrom: '2026-01-01' }));

/** An API that lists some of the stored plans, and finds any of them by its ID. */
const toApi = (stored, listed) => ({
  async get(path: string) {
    const ids = new URLSearchParams(path.split('?')[1]).getAll('objectId');
    const plans = ids.length === 0 ? listed : stored.filter(({ objectId }) => ids.includes(objectId));
    return { items: plans.map((plan) => ({ ...plan, plan, etag: '"1800000000000000"' })) };
  },
});

async function listVariants({ file }) {
  const texts = strFromU8(unzipSync(await file.bytes())['xl/sharedStrings.xml']);
  return [...new Set(texts.match(/(?<=TX\d{7}-)\d\d/g))].sort().join(' ');
}

test.each([
  [true, '05 06'],
  [false, '00 01 02 03 04 05 06'],
])('with hasVariantRows: %p, a workbook has the variants %s', async (hasVariantRows, expected) => {
  const request = { query: '', hasVariantRows, hasRowPerPlan: false };
  expect(await listVariants(await download(toApi(variants, variants.slice(5)), request))).toBe(expected);
});

test('a plan that does not fit is named, but one with an uncovered benefit in another network fits', async () => {
  const [unstated, uncovered] = structuredClone(variants);
  unstated.planName = 'Unstated';
  delete unstated.benefits[0].deductibleApplies;
  const { copay, deductibleApplies, ...benefit } = uncovered.benefits[0];
  uncovered.benefits = [{ ...benefit, covered: false, otherTiers: [{ tier: 'out-of-network', copay: 90 }] }];
  const plans = [unstated, uncovered];
  const found = await download(toApi(plans, plans), {
    query: '',
    hasVariantRows: true,
    hasRowPerPlan: false,
  });
  expect(found.left).toStartWith('1 plan does not fit in a workbook with one row per benefit: Unstated.');
  expect(await listVariants(found)).toBe('01');
});

test('a download waits until search has the revision that the page shows', async () => {
  const sent = [];
  const api = { get: async (_, init) => void sent.push(init.headers) };
  await download(api, { query: '', hasVariantRows: true, hasRowPerPlan: true, revision: 7 });
  expect(sent).toEqual([{ 'change-token': '7' }]);
});

test('a list of more plans than a workbook holds is refused before any is read', async () => {
  const listed = Array.from({ length: 7_001 }, (_, at) => ({ _org: 'example.com', objectId: `plan-${at}` }));
  const request = { query: '', hasVariantRows: false, hasRowPerPlan: true };
  await expect(download(toApi([], listed), request)).rejects.toThrow('holds up to 7,000 plans, or 1,000');
});
