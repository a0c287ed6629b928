import { expect, setDefaultTimeout, test } from 'bun:test';
import { makeVariants } from '../../files/checks/variants.fixture.ts';
import { cutAfter } from '../support/proxy.ts';
import { addStars, isCommit, makeRows, openSource, setPrice, toSheet } from './synced-source.ts';

setDefaultTimeout(180_000);

const toLines = (plans) => plans.map((plan) => `${JSON.stringify(plan)}\n`).join('');
const toBrief = ({ org }, key, more = {}) => ({
  objectId: `${org}:${key}:2027`,
  planType: 'PPO',
  planCostShares: { deductible: 900 },
  benefits: [{ name: 'X-ray', covered: true, copay: 20 }],
  ...more,
});
const listKeys = async (source) => Object.keys(await source.read()).sort();

test('a bad export, or a missing year, stops the sync with a line of JSON', async () => {
  const source = openSource();
  const rows = makeRows(20);
  await source.syncRows(rows);
  const before = await source.read();
  const next = rows.with(0, { ...rows[0], price: '$65' });
  const sheet = toSheet(next);
  const cases = [
    [await source.toSheetArgs(toSheet(next.slice(0, 10))), 'add --max-delete 10'],
    [await source.toSheetArgs(toSheet([])), 'no plans'],
    [await source.toSheetArgs(toSheet(next.with(9, { ...rows[9], price: 'see rider' }))), '"see rider"'],
    [
      await source.toSheetArgs(sheet.replace('Specialist Copay', 'Spec')),
      'need a review. New: "Spec". Missing: "Specialist Copay".',
    ],
    [(await source.toSheetArgs(sheet)).slice(0, -2), 'Add --default planYear=YEAR'],
    [[await source.write('plan,planYear,deductible\nP0,2027,500\n')], 'planType'],
    [['no-such-file.csv'], 'File not found'],
  ];
  for (const [args, reason] of cases)
    expect(await source.sync(args)).toMatchObject({
      code: 1,
      result: 'stopped',
      errors: expect.stringContaining(reason),
    });
  expect(await source.read()).toEqual(before);
});

test("copies, imports, and other sources' plans are out of reach", async () => {
  const source = openSource();
  const rows = makeRows(2);
  await source.syncRows(rows);
  const dental = makeRows(1, { code: 'D' });
  await source.syncRows(dental, '--source', 'dental');
  const { P1 } = await source.read();
  const copy = JSON.parse(JSON.stringify(P1.plan).replaceAll(':P1:', ':Copy:'));
  await source.run(['import', await source.write(toLines([copy, toBrief(source, 'Hand')]), 'ndjson')]);
  expect(await source.syncRows([rows[0], ...dental], '--overwrite')).toMatchObject({
    code: 1,
    errors: expect.stringContaining('belongs to the source dental'),
  });
  expect(await source.syncRows([rows[0]], '--overwrite', '--max-delete', '9')).toMatchObject({ deleted: 1 });
  expect(await listKeys(source)).toEqual(['Copy', 'D', 'Hand', 'P0']);
  await source.edit('D', (plan) => delete plan.custom.syncedFrom);
  expect(await source.syncRows([rows[0], ...dental])).toMatchObject({ code: 0, labeled: 1 });
});

test('a row adopts an imported plan with its copay, and any account goes on', async () => {
  const source = openSource();
  const rows = makeRows(8);
  const sheet = toSheet(rows).replace('Team', 'Team,planCopay').replaceAll('North', 'North,63');
  await source.run(['import', await source.write(sheet), '--accept-columns', '--default', 'planYear=2027']);
  expect((await source.read()).P0.plan.planCostShares.copay).toBe(63);
  const args = await source.toSheetArgs(toSheet(rows));
  expect(await source.sync(args, { subject: 'other' })).toMatchObject({ code: 0, labeled: 8, changed: 0 });
  expect((await source.read()).P0.plan.planCostShares.copay).toBe(63);
  const next = await source.toSheetArgs(toSheet([{ ...rows[0], price: '$65' }, ...rows.slice(2)]));
  expect(await source.sync(next, { subject: 'other' })).toMatchObject({ code: 0, changed: 1, deleted: 1 });
});

test('a file may change an edit that it has taken over, and another edit still counts', async () => {
  const source = openSource();
  const [row, other] = makeRows(2);
  await source.syncRows([row, other]);
  await source.edit('P0', setPrice(70));
  await source.edit('P0', addStars);
  for (const price of ['$70', '$75', '$80'])
    expect(await source.syncRows([{ ...row, price }, other])).toMatchObject({ code: 0, result: 'synced' });
  expect((await source.read()).P0.plan).toMatchObject({ benefits: [{ copay: 80 }], custom: { stars: 4 } });
  expect(await source.syncRows([other])).toMatchObject({
    code: 1,
    errors: expect.stringContaining('edited by bob'),
  });
});

test('brief JSON in several files is completed from the stored plans, and each must have plans', async () => {
  const source = openSource();
  const files = [];
  for (const key of ['A', 'B']) files.push(await source.write(toLines([toBrief(source, key)]), 'ndjson'));
  const own = {
    creationDate: '2020-02-02',
    planCostShares: { objectId: `${source.org}:own`, deductible: 900 },
  };
  await source.run(['import', await source.write(toLines([toBrief(source, 'A', own)]), 'ndjson')]);
  expect(await source.sync([...files, '--org', source.org])).toMatchObject({ created: 1, labeled: 1 });
  const stored = await source.read();
  expect(stored.A.plan).toMatchObject(own);
  expect(await source.sync(files)).toMatchObject({ code: 0, result: 'unchanged' });
  for (const text of [
    '',
    toLines([toBrief(source, 'A')]),
    toLines([toBrief(source, 'B', { _org: 'other.example' })]),
  ])
    expect(await source.sync([files[0], await source.write(text, 'ndjson')])).toMatchObject({ code: 1 });
  expect(await source.read()).toEqual(stored);
});

test('nothing is written if the API would refuse the last transaction', async () => {
  const source = openSource();
  const plans = Array.from({ length: 60 }, (_, at) =>
    toBrief(source, `J${at}`, at === 59 ? { state: 'TZ' } : {}),
  );
  const { errors, ...outcome } = await source.sync([await source.write(toLines(plans), 'ndjson')]);
  expect([outcome.result, errors]).toEqual(['stopped', expect.stringMatching(/J59.*state/)]);
  expect(await source.read()).toEqual({});
});

test('variants get the rates of a table as in a first sync, even while one is withdrawn', async () => {
  const source = openSource();
  const toFiles = (variants, rate) => {
    const rows = variants.map((variant) => `S-${variant},2027,PPO,2027-01-01,500,X-ray,yes,$30\n`);
    const plans = `plan,planYear,planType,validFrom,deductible,benefit,covered,copay\n${rows.join('')}`;
    const rates = `plan,planYear,ratingArea,counties,age 0\nS-01,2027,1,48201,${rate}\n`;
    return Promise.all([plans, rates].map((text) => source.write(text)));
  };
  const first = await toFiles(['00', '01', '03'], 400);
  expect(await source.sync(first)).toMatchObject({ code: 0, created: 3 });
  expect(await source.sync(first)).toMatchObject({ code: 0, result: 'unchanged' });
  expect(await source.sync(await toFiles(['00', '01'], 410))).toMatchObject({
    code: 0,
    changed: 2,
    deleted: 1,
  });
  expect((await source.read())['S-00'].plan.premiums).toMatchObject([{ prices: { 0: 410 } }]);
});

test("a plan's own copay stays although a sync makes it the highest", async () => {
  const source = openSource();
  const sheet = toSheet(makeRows(1)).replace('Team', 'Team,planCopay').replace('North', 'North,40');
  await source.run(['import', await source.write(sheet), '--accept-columns', '--default', 'planYear=2027']);
  for (const result of ['synced', 'unchanged'])
    expect(await source.syncRows(makeRows(1, { price: '$40' }))).toMatchObject({ result });
  expect((await source.read()).P0.plan.planCostShares.copay).toBe(40);
});

test('CMS files are refused', async () => {
  const source = openSource();
  const files = [await source.write('PlanId,BenefitName,IsCovered\n11111TX0010001-01,X-ray,Covered\n')];
  expect(await source.sync(files)).toMatchObject({
    code: 1,
    errors: expect.stringContaining('no CMS files'),
  });
});

test('a request that is refused for now, or whose answer is lost, is repeated, and writes once', async () => {
  const later = (status) => new Response('{}', { status, headers: { 'retry-after': '1' } });
  const faults = [async () => later(429), async (forward) => (await forward()) && later(503)];
  const source = openSource(
    (request, forward) => (isCommit(request) && faults.shift()?.(forward)) || forward(),
  );
  const args = await source.toSheetArgs(toSheet(makeRows(60)));
  const proxy = await cutAfter(new URL(source.url), `${source.org}:P59:2027`);
  expect(await source.sync(args, { url: proxy.url })).toMatchObject({ code: 0, created: 60 });
  const { items } = await (await source.as('ann', 'GET', '/v1/changes?limit=1000')).json();
  expect([faults.length, items.length]).toEqual([0, 60]);
});

test.each([
  ['that it writes', 'P0'],
  ['that it does not write', 'P1'],
])('an edit of a plan %s, while a sync runs, stays and gives status 3', async (_, key) => {
  let interferes = false;
  const source = openSource(async (request, forward) => {
    if (interferes && isCommit(request)) await source.edit(key, setPrice(70));
    return forward();
  });
  const rows = makeRows(2);
  await source.syncRows(rows);
  interferes = true;
  expect(await source.syncRows(rows.with(0, { ...rows[0], price: '$65' }))).toMatchObject({
    code: 3,
    result: 'unfinished',
    errors: expect.stringContaining(`:${key}:2027`),
  });
  expect((await source.read())[key].plan.benefits[0].copay).toBe(70);
});

test("a declared market's benchmark follows a deletion, a creation, and an undo of plans with variants", async () => {
  const source = openSource();
  const toPlans = (number) =>
    makeVariants(undefined, { number, org: source.org }).map((plan) => ({
      ...plan,
      ehbShare: 1,
      premiums: [{ ratingArea: 1, counties: ['48201'], prices: { 0: 400 + number } }],
    }));
  const write = (...numbers) =>
    source.write(toLines(numbers.flatMap(toPlans)).replaceAll(/(?<=[:"])2026/g, '2027'), 'ndjson');
  const readBenchmark = async () => {
    const body = JSON.stringify({ planYear: 2027, county: '48201', income: 30_000, people: [{ age: 40 }] });
    const headers = { 'content-type': 'application/json' };
    return (await (await source.as('ann', 'POST', '/v1/quotes', { headers, body })).json()).subsidy.benchmark;
  };
  const first = await write(1, 2, 3);
  expect(await source.run(['import', first, '--whole-market'])).toMatchObject({ code: 0 });
  expect(await source.sync([first])).toMatchObject({ code: 0, labeled: 21 });
  expect(await readBenchmark()).toBe(402);
  const { changeSet, ...outcome } = await source.sync([await write(2, 3, 4), '--max-delete', '7']);
  expect(outcome).toMatchObject({ code: 0, created: 7, deleted: 7 });
  expect(await readBenchmark()).toBe(403);
  expect(await source.run(['undo', changeSet, '--write'], { subject: 'bob' })).toMatchObject({ code: 0 });
  expect(await readBenchmark()).toBe(402);
  expect(await source.sync([first])).toMatchObject({ result: 'unchanged' });
});
