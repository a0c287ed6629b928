import { describe, expect, test } from 'bun:test';
import { createPlanFinder } from './find-plan.ts';
import { readBook } from './read-book.ts';
import { compareStated } from './stated.ts';

const toId = (letter) => `12345TX001000${'ABC'.indexOf(letter) + 1}`;
const read = (lines) =>
  readBook(new File([lines.join('\n').replaceAll(/@([ABC])/g, (_, letter) => toId(letter))], 'b.csv'), 2027);

/** `Al @A 40,(38),[9]`: the person of 38 has another plan, and the child has none. */
function describeClient({ name, planId, household, problems }) {
  if (household === undefined) return problems[0];
  const ages = household.people.map(({ age, needsCoverage = true, hasOtherPlan }) =>
    needsCoverage ? age : hasOtherPlan ? `(${age})` : `[${age}]`,
  );
  return `${name} ${planId.replace(/12345TX001000(\d)/, (_, digit) => `@${'ABC'[digit - 1]}`)} ${ages}`;
}
const summarize = async (lines) => (await read(lines)).clients.map(describeClient);
const has = expect.stringContaining;
const al = 'Al Ash,6/1/1986,77004,50000';
const bea = 'Bea Ash,6/1/1988,77004,50000';
const start = 'Client,DOB,ZIP,Income,Plan';

describe('keeps the current medical policy', () => {
  test.each([
    ['Effective Date', '7/1/2026', '1/1/2026', 'row 3 has a later policy'],
    ['Start Date', '2026-01-01', '2024-03-01', 'row 3 has a later policy'],
    ['Plan Year', '2026', '2025', 'Plan Year is "2025"'],
    ['Coverage Start', '6/1/2026', '1/1/2026', 'row 3 has a later policy'],
    ['Plan Name', 'Saver HSA', 'Dental + Vision', 'Dental + Vision'],
    ['Policy Status', 'Active', 'Cancelled', 'Policy Status is "Cancelled"'],
    ['Term Date', '12/31/2026', '5/31/2026', 'Term Date is "5/31/2026"'],
    ['Product', 'Medical', 'Dental', 'Product is "Dental"'],
    ['Coverage Type', 'Medical', 'Vision', 'Coverage Type is "Vision"'],
    ['Plan Type', 'HMO', 'Dental', 'Plan Type is "Dental"'],
    ['Plan Name', 'Everyday Bronze + Vision + Adult Dental', 'Smile Dental PPO', 'Smile Dental PPO'],
  ])('by %s: %s, not %s', async (header, current, other, reason) => {
    const book = await read([
      `${start},${header}`,
      `${al},@B,${other}`,
      `"ASH, Al J.",06/01/1986,77004,50000,@A,${current}`,
    ]);
    expect(book.clients.map(describeClient)).toEqual(['ASH, Al J. @A 40']);
    expect(book.leftOut).toEqual([{ row: 2, name: 'Al Ash', reason: has(reason) }]);
  });

  test.each([
    ['Plan Year', '2025', '2026'],
    ['Effective Date', '1/1/2026', '5/1/2026'],
    ['Status', 'Terminated', 'Active'],
  ])('with its dependents, by %s', async (header, old, current) => {
    const rows = (plan, cell) => [`${al},${plan},Self,${cell}`, 'Cy Ash,6/1/2017,,,,Child,'];
    const lines = [
      `${start},Relationship,${header}`,
      'Di Oak,6/1/1960,77004,30000,@A,Self,',
      ...rows('@B', old),
      ...rows('@A', current),
    ];
    expect(await summarize(lines)).toEqual(['Di Oak @A 66', 'Al Ash @A 40,9']);
  });

  test('and remarks on an early date, and on a person who no longer counts', async () => {
    const { clients } = await read([
      `Family ID,${start},Effective Date,Product`,
      `1,${al},@A,1/1/2024,`,
      '3,Ed Elm,6/1/1970,77004,40000,@A,1/1/2026,',
      '3,Fay Elm,6/1/2015,77004,40000,@C,1/1/2026,Dental',
      ',Gil Fir,6/1/1975,77004,45000,@A,,',
      ',Gil Fir,6/1/1975,77004,45000,@C,,Dental',
      ',,6/1/2015,,,,,',
    ]);
    expect(clients.map(({ remarks }) => remarks)).toEqual([
      [has('Check that this is still the plan in 2026')],
      [has('row 4 is left out, and does not count')],
      [has('row 7 is left out')],
    ]);
  });

  test('by the year in a header', async () => {
    expect(await summarize(['Client,DOB,ZIP,Income,2025 Plan,2026 Plan', `${al},@B,@A`])).toEqual([
      'Al Ash @A 40',
    ]);
  });

  test('and names the column if there is none', async () => {
    await expect(read([`${start},Plan Year`, `${al},@A,2025`])).rejects.toThrow('Plan Year is "2025"');
  });
});

describe('a person who is listed twice', () => {
  test('counts once if the rows agree', async () => {
    expect(await summarize([`${start},Policy Number`, `${al},@A,U1`, `${al},@A,U2`])).toEqual([
      'Al Ash @A 40',
    ]);
  });

  test.each([
    [[start, `${al},@A`, `${al},@B`]],
    [['Client,Age,ZIP,Income,Plan,Policy Number', 'Al,40,77004,50000,@A,U1', 'Al,40,77004,50000,@A,U2']],
    [[`Family ID,${start}`, `1,${al},@A`, '1,Albert Ash,6/1/1986,77004,50000,@A']],
    [[`${start},Relationship`, `${al},@A,Self`, 'Cy,6/1/2017,,,,Child', 'Cy,6/1/2017,,,,Child']],
    [[`${start},Spouse DOB`, `${al},@A,6/1/1988`, `${bea},@B,`]],
  ])('is not quoted in %j', async (lines) => {
    for (const each of await summarize(lines)) expect(each).toMatch(/a person who is also/);
  });

  test('does not turn a child into twins when the whole household is', async () => {
    const rows = [`${al},@A`, 'Al Ash,6/1/2017,77004,50000,@A'];
    expect(await summarize([start, ...rows, ...rows])).toEqual([has('also in row 4'), has('also in row 2')]);
  });

  test('is not a twin', async () => {
    const twin = 'Al Ash,6/1/2017,77004,50000,@A';
    expect(await summarize([start, `${al},@A`, twin, twin])).toEqual(['Al Ash @A 40,9,9']);
  });
});

describe('a household on two plans', () => {
  const shared = ['Al Ash @A 40,(38)', 'Bea Ash @B 38,(40)'];
  test.each([
    ['Family ID', '7', '7'],
    ['Relationship', 'Self', 'Spouse'],
    ['Family ID,Relationship', '7,Subscriber', '7,Subscriber'],
    ['Household Size,Mailing Address', '2,1 Elm St', '2,1 Elm Street'],
    ['Household Size,Phone', '2,713-555-0100', '2,(713) 555 0100'],
    ['Spouse DOB,Spouse Covered', '6/1/1988,No', '6/1/1986,No'],
  ])('shares its credit, by %s', async (header, one, other) => {
    const { clients } = await read([`${start},${header}`, `${al},@A,${one}`, `${bea},@B,${other}`]);
    expect(clients.map(describeClient)).toEqual(shared);
    expect(clients[1]).toMatchObject({ members: [{ name: 'Bea' }, {}], remarks: [has('with row 2')] });
  });

  test('gets a remark if only the numbers of two distant rows suggest it', async () => {
    const others = ['Di Oak,6/1/1960,77004,30000,@A,1', 'Bea Elm,6/1/1988,77004,50000,@B,2'];
    const { clients } = await read([`${start},Household Size`, `${al},@A,2`, ...others]);
    expect(clients.map(({ remarks }) => remarks)).toEqual([[has('Row 4 may be in')], [], [has('Row 2')]]);
  });

  test('is not two couples of one name', async () => {
    const lines = [
      'Client,Ages,ZIP,Income,Plan',
      'Al Ash,45 44,77004,50000,@A',
      'Bo Ash,48 47,77004,50000,@B',
    ];
    expect(await summarize(lines)).toEqual(['Al Ash @A 45,44', 'Bo Ash @B 48,47']);
  });

  test('counts everyone once, and shares nothing with an off-exchange plan', async () => {
    const lines = [
      `Family ID,${start},Covered`,
      `1,${al},@A,Yes`,
      `1,${bea},@B-00,Yes`,
      '1,Cy,6/1/2017,,,,No',
    ];
    expect(await summarize(lines)).toEqual(['Al Ash @A 40,[38],[9]', 'Bea Ash @B-00 38,(40),[9]']);
  });

  test.each([
    [[start, `${al},@A`, `${bea},@B`], 'may be in one household'],
    [
      [`${start},Household Size`, `${al},@A,2`, 'Bea Oak,6/1/1988,77004,50000,@B,2'],
      'may be in one household',
    ],
    [
      [`${start},Address`, `${al},@A,1 Elm St`, 'Bea Oak,6/1/1988,77004,50000,@B,1 Elm St'],
      'may be in one household',
    ],
    [
      [`${start},Household Size,Address`, `${al},@A,2,1 Elm St`, 'Bea Oak,6/1/1988,77004,,@B,2,1 Elm St'],
      'may be in one household',
    ],
    [[`Family ID,${start}`, `1,${al},@A`, `1,${bea},@B`, '1,Cy,6/1/2017,,,'], /several plans|has an error/],
    [[`Family ID,${start},Status`, `1,${al},@A,Canceled`, `1,${bea},@B,Active`], /another plan|has an error/],
  ])('is not quoted in %j', async (lines, problem) => {
    const found = await summarize(lines);
    expect(found).toEqual([expect.stringMatching(problem), expect.stringMatching(problem)]);
  });

  test.each([
    ['Household Size,Address', '2,1 Elm St Apt 4', '2,1 Elm St Apt 5'],
    ['Household Size,Address,Family ID', '2,1 Elm St,7', '2,1 Elm St,8'],
    ['Household Size', '1', '1'],
  ])('is two households, by %s', async (header, one, other) => {
    const lines = [`${start},${header}`, `${al},@A,${one}`, `${bea},@B,${other}`];
    expect(await summarize(lines)).toEqual(['Al Ash @A 40', 'Bea Ash @B 38']);
  });
});

describe('finds a plan', () => {
  const previousPlans = [
    ['11111TX0010001', 'Blue Cross and Blue Shield of Texas', 'MyBlue Silver℠ 5,000'],
    ['11111TX0010002', 'Blue Cross and Blue Shield of Texas', 'Gold Standard'],
    ['22222TX0010001', 'Oscar Insurance Company', 'Gold Standard'],
    ['22222TX0010002', 'Oscar Insurance Company', 'Secure', 'Catastrophic'],
  ].map(([id, issuer, planName, metalLevel]) => ({ objectId: `a:${id}:2026`, issuer, planName, metalLevel }));
  async function find(client) {
    const findPlan = createPlanFinder(2027, async () => ({ previousPlans, countyName: 'Harris County, TX' }));
    const found = await findPlan(client, { zipCode: '77004' });
    return found.refusal ?? found.objectId;
  }

  test.each([
    ['myblue silver 5000', '', 'a:11111TX0010001'],
    ['Gold Standard', 'BCBSTX', 'a:11111TX0010002'],
    ['Gold Standard', 'Oscar Health', 'a:22222TX0010001'],
    ['Gold Standard', '', '2 plans in Harris County, TX are named'],
    ['Secure', 'Aetna', '"Secure" from Aetna is not among'],
    ['Gold', 'Oscar', 'is not among'],
    ['Oscar - Gold Standard', '', 'a:22222TX0010001'],
    ['Aetna Gold Standard', '', 'is not among'],
  ])('named %s from %j', async (name, insurer, result) => {
    const { clients } = await read(['Client,DOB,ZIP,Income,Plan Name,Carrier', `${al},${name},${insurer}`]);
    expect(await find(clients[0])).toContain(result);
  });

  test.each([
    ['33333TX0010001', 'was not found'],
    ['Secure', 'is catastrophic'],
  ])('only if it can share the credit with %s', async (planId, refusal) => {
    expect(await find({ planId: '11111TX0010001', sharesWith: [{ row: 3, planId }] })).toContain(refusal);
  });
});

test.each([
  [
    'Gross Premium',
    ['$1,500.00'],
    'Gross Premium is $1,500 in the file, but the calculated 2026 premium is $800.',
  ],
  ['Gross Premium', ['200'], 'is $200 in the file'],
  ['Gross Premium', ['850'], undefined],
  ['Gross Premium', ['500', '300'], undefined],
  ['Gross Premium', ['800', '800'], undefined],
  ['Monthly Premium', ['210'], undefined],
  ['Monthly Premium', ['500'], 'is $800, or $200 after the tax credit'],
  ['Premium Before Subsidy', ['200'], 'premium is $800.'],
  ['Annual Premium', ['9600'], undefined],
  ['Annual Premium', ['18000'], 'is $1,500 a month in the file'],
  ['Net Premium', ['0'], 'premium after the tax credit is $200'],
  ['APTC', ['350'], 'tax credit is $600. Check the income'],
  ['APTC', ['ask'], 'APTC is not an amount'],
])('compares the column %s with %j against the calculated amount', async (header, amounts, remark) => {
  const rows = amounts.map((amount, at) => `1,${[al, bea][at]},@A,"${amount}"`);
  const { clients } = await read([`Family ID,${start},${header}`, ...rows]);
  const previous = { planYear: 2026, premium: 800, credit: 600, netPremium: 200 };
  expect(compareStated(clients[0].stated, previous)).toEqual(remark ? [has(remark)] : []);
});
