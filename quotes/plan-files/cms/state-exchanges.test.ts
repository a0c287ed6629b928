import { expect, test } from 'bun:test';
import { zipSync } from 'fflate';
import { openFiles } from '../../../files/plans/layouts.ts';
import { mergeStated } from '../../../files/plans/stated-plan.ts';
import { type ExchangeMarket, makeExchangeTables } from './state-exchanges.fixture.ts';

async function read(market: ExchangeMarket, changes = {}, stored = undefined) {
  const tables = Object.entries({ ...makeExchangeTables(market), ...changes }).filter(([, text]) => text);
  const archive = zipSync(Object.fromEntries(tables.map(([name, text]) => [name, Buffer.from(text)])));
  const files = await openFiles([new File([archive], 'a.zip')]);
  const items = await Array.fromAsync(files.read({ org: 'a', listStored: stored && (() => stored) }));
  const plans = items.flatMap(({ plan }) => (plan ? mergeStated(plan).plan : []));
  return {
    plans,
    premiums: plans.flatMap(({ premiums = [] }) => premiums),
    notes: items.filter(({ kind }) => kind === 'note').map(({ text }) => text),
    faults: items.filter(({ kind }) => kind === 'cell' || kind === 'gap'),
  };
}

test('an archive with one rating area imports as downloaded, with notes and without faults', async () => {
  const { premiums, notes, faults } = await read({ state: 'NJ', counties: ['Ocean - 34029'] });
  expect(premiums).toMatchObject([400, 500].map((rate) => ({ counties: ['34029'], prices: { 0: rate } })));
  expect(notes).toEqual([
    'a.zip/BusinessRules.csv was skipped. Planbase does not need the Business Rules file.',
    expect.stringContaining('NJ have only rating area 1'),
    expect.stringContaining('has no copays'),
  ]);
  expect(faults).toEqual([]);
});

test.each([
  ['Machine-Readable URL', 'State,Issuer ID,URL Submitted,Tech POC Email'],
  ['Transparency in Coverage', 'State,Issuer_ID,Plan_ID,Plan_Type,Issuer_Claims_Received_In_Network'],
])('skips the %s file', async (kind, header) => {
  const { notes } = await read({ state: 'NJ', counties: ['34029'] }, { 'Other.csv': header });
  expect(notes).toContain(`a.zip/Other.csv was skipped. Planbase does not need the ${kind} file.`);
});

test('several rating areas need a table', async () => {
  const market = { state: 'NV', counties: ['32003', '32031'], ratingAreas: [1, 2] };
  await expect(read(market)).rejects.toThrow('a.zip/Rates.csv has several rating areas in NV');
  const { premiums } = await read(market, {
    'Areas.csv': 'state,countyfip,ratingarea\nNV,32003,1\nNV,32031,2',
  });
  expect(premiums.slice(0, 2)).toMatchObject([{ counties: ['32003'] }, { counties: ['32031'] }]);
});

test('rates without their plans need a table, because they may correct one area of several', async () => {
  const others = { 'Plans.csv': '', 'Benefits.csv': '', 'Networks.csv': '' };
  await expect(read({ state: 'NV', counties: ['32003'] }, others, [])).rejects.toThrow(
    'three files together',
  );
});

test("only Vermont's plans are sold statewide if the service area file is empty", async () => {
  const vermont = await read({ state: 'VT', counties: [] });
  expect([vermont.premiums[0].counties.length, vermont.faults]).toEqual([14, []]);
  expect(vermont.notes.at(-1)).toContain('taken to be sold statewide');
  const other = await read({ state: 'NJ', counties: [] });
  expect([other.premiums, other.faults[0].text]).toEqual([
    [],
    expect.stringContaining('without a service area'),
  ]);
});

test('missing prices are a fault in a federal file', async () => {
  const benefits = 'PlanId,BenefitName,IsCovered\n11111NJ0010001-01,Acupuncture,Covered';
  const { faults } = await read({ state: 'NJ', counties: ['34029'] }, { 'Benefits.csv': benefits });
  expect(faults[0].cell).toMatchObject({ row: 1, column: 'CopayInnTier1 or CoinsInnTier1' });
});

test('one missing price column is a fault, even if there is no earlier market to compare with', async () => {
  const benefits =
    'PlanId,BenefitName,IsCovered,Copay1,CoinsInnTier1,CoinsOutofNet\n11111NJ0010001-01,Acupuncture,Covered,$5,20%,50%';
  const { faults } = await read({ state: 'NJ', counties: ['34029'] }, { 'Benefits.csv': benefits });
  expect(faults[0].cell).toMatchObject({ row: 1, column: 'CopayInnTier1' });
});

test.each([
  ['99%', 0.995],
  ['0.98', 0.985],
])('an EHB share of %s counts as truncated, and is estimated as %d', async (cell, ehbShare) => {
  const market = { state: 'NJ', counties: ['34029'] };
  const table = makeExchangeTables(market)['Plans.csv'].replace('100%', cell);
  const { plans, notes } = await read(market, { 'Plans.csv': table });
  expect(plans[0]).toMatchObject({ ehbShare, attributes: { estimatedEhbShare: `${ehbShare}` } });
  expect(notes).toContainEqual(expect.stringContaining('cuts the EHB share of 1 plan variant to'));
});
