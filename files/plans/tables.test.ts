import { expect, test } from 'bun:test';
import writeExcelFile from 'write-excel-file/node';
import { convertFiles, readStated } from './convert.fixture.ts';
import { mergeStated } from './stated-plan.ts';

const convert = (csv: string | Uint8Array) => convertFiles({ 'plans.csv': csv });

const table = `plan,planYear,planName,planType,state,validFrom,deductible,benefit,code,covered,copay,coinsurance,out-of-network coinsurance,limit
P-100,2026,Example Choice,PPO,TX,2026-01-01,1500,Primary care visit,primary-care,yes,$30,,40% after deductible,
,,,,,,,Physical therapy,physical-therapy,yes,,20% after deductible,50% after deductible,30 visits per year
,,,,,,,Acupuncture,acupuncture,no,,,,
`;

test('reads a table with one row for each benefit', async () => {
  const { plans, said } = await convert(table);
  expect(said).toEqual([expect.stringContaining('plans.csv rows without a plan: 2.')]);
  expect(plans).toMatchObject([
    {
      objectId: 'example.com:P-100:2026',
      planName: 'Example Choice',
      state: 'TX',
      creationDate: '2026-01-01',
      linkedPlanServices: [],
      planCostShares: { deductible: 1500 },
      benefits: [
        { code: 'acupuncture', covered: false },
        {
          code: 'physical-therapy',
          coinsurance: 0.2,
          deductibleApplies: 'first',
          limit: { quantity: 30, unit: 'visit', period: 'year' },
        },
        { code: 'primary-care', copay: 30, otherTiers: [{ tier: 'out-of-network', coinsurance: 0.4 }] },
      ],
    },
  ]);
});

test('a table gives the same plans however a spreadsheet saves it', async () => {
  const expected = (await convert(table)).plans;
  const rows = table
    .trim()
    .split('\n')
    .map((line) => line.split(','));
  const reversed = rows.map((row) => row.toReversed().join(','));
  const forms = {
    'semicolons.csv': table.replaceAll(',', ';').replaceAll('\n', '\r\n'),
    'tabs.txt': table.replaceAll(',', '\t'),
    'utf16.csv': new Uint8Array([0xff, 0xfe, ...Buffer.from(table, 'utf16le')]),
    'mark.csv': `\uFEFF${table}`,
    'title.csv': `Plans of 2026\n\n${table.replaceAll('\n', '\n\n')}`,
    'reordered.csv': reversed.join('\n'),
    'dates.csv': table.replace('2026-01-01', '1/1/2026'),
    'names.csv': table.replace('planYear', 'Plan Year').replace('validFrom', 'VALID_FROM'),
    'tier.csv': table.replace('out-of-network coinsurance', 'Out of Network Coinsurance'),
    'year.csv': table.replace('P-100,2026', 'P-100,"2,026"'),
    'ends.csv': table.replace('\n', '\r\n'),
  };
  for (const [name, content] of Object.entries(forms)) {
    expect([name, (await convertFiles({ [name]: content })).plans]).toEqual([name, expected]);
  }
  // A workbook has numbers and dates as typed cells, not as text.
  const cells = rows.map((row) =>
    row.map((text) => {
      const day = /^\d{4}-\d\d-\d\d$/.test(text) && new Date(`${text}T00:00:00Z`);
      if (day) return { value: day, type: Date, format: 'yyyy-mm-dd' };
      return text === '' ? null : { value: /^\d+$/.test(text) ? Number(text) : text };
    }),
  );
  const workbook = await writeExcelFile(cells).toBuffer();
  expect((await convertFiles({ 'plans.xlsx': workbook })).plans).toEqual(expected);
});

test('names what is wrong with a table', async () => {
  const unknown = table.replace('deductible,benefit', 'deductable,benefit');
  await expect(convert(unknown)).rejects.toThrow(
    'plans.csv has an unknown column "deductable"; did you mean "deductible"?',
  );
  await expect(convert('plan,benefit\nP,Visit\n')).rejects.toThrow('is missing the column "planYear"');
  expect((await convert('plan,planYear,benefit\n')).said).toEqual(['plans.csv has a header, but no plans.']);
  expect((await convert(table.replace('acupuncture', 'A B'))).said.join()).toContain(
    'code: "A B" is not in a recognized format',
  );
  await expect(convert('id;name\n1;A\n')).rejects.toThrow(/has no header with the columns.*'HEADER=plan'/);
  for (const header of ['age 0,Age 13', 'age 0,age 0']) {
    const premiums = `plan,planYear,ratingArea,${header}\nP-100,2026,1,300,400\n`;
    await expect(convertFiles({ 'premiums.csv': premiums })).rejects.toThrow('premiums.csv has the column "');
  }
  const latin1 = Buffer.from(table.replace('Choice', 'Selecci\u00f3n'), 'latin1');
  await expect(convert(latin1)).rejects.toThrow('save it as "CSV UTF-8"');
  await expect(convertFiles({ 'plans.csv': table }, true)).rejects.toThrow('plans.csv row 3 has no plan.');
});

const header = 'plan,planYear,planName,planType,state,validFrom,deductible,benefit,covered,copay,coinsurance';
/** A table in which every row names its plan. */
const withRows = (...rows: readonly string[]) => `${[header, ...rows].join('\n')}\n`;
const visit = 'P,2026,Maple,PPO,TX,2026-01-01,1500,Visit,yes,$30,';

/** What is stored of a table: the plans' values, and the prices of their benefits. */
async function read(csv: string) {
  const { plans, said } = await convert(csv);
  const prices = plans.flatMap(({ benefits = [] }) =>
    benefits.map(({ name, copay, coinsurance }) => [name, copay ?? coinsurance]),
  );
  return { plans, said, prices };
}

test('refuses rows that were sorted without their plans', async () => {
  const [first, second] = [
    'A,2026,,PPO,,2026-01-01,0,Visit,yes,$5,',
    'B,2026,,PPO,,2026-01-01,0,Visit,yes,$6,',
  ];
  const [x, y] = [',,,,,,,X-ray,yes,$1,', ',,,,,,,X-ray,yes,$2,'];
  expect((await convert(withRows(first, x, second, y))).plans).toHaveLength(2);
  await expect(convert(withRows(first, second, x, y))).rejects.toThrow(
    'row 5 has no plan, and the plan above it, B,',
  );
  await expect(convert(withRows(x, first, second, y))).rejects.toThrow(
    'row 2 has no plan, and no plan is above it',
  );
  // A row with a name of its own begins another plan.
  const { plans, said } = await convert(withRows(first, ',2026,Oak,PPO,,2026-01-01,0,Visit,yes,$6,', x));
  expect([plans.length, plans[0]?.benefits?.length]).toEqual([1, 1]);
  expect(said).toContain('plans.csv row 3, plan: is empty.');
});

test('a name with composed accents agrees with the same name with combining ones', async () => {
  const name = 'Clínica del Sol';
  const { plans, said } =
    await convert(`plan,planYear,planType,validFrom,deductible,issuer,benefit,covered,copay
P,2026,HMO,2026-01-01,500,${name.normalize('NFC')},Primary care visit,yes,30
P,2026,HMO,2026-01-01,500,${name.normalize('NFD')},X-ray,yes,30
`);
  expect(plans).toMatchObject([{ issuer: name }]);
  expect(said.join()).not.toContain('contradicts');
});

test('uses no cell that contradicts another one', async () => {
  const other = visit.replace('1500,Visit,yes,$30', '2500,X-ray,yes,$5');
  expect(await read(withRows(visit, other))).toMatchObject({
    plans: [],
    said: [
      'plans.csv row 2, deductible: "1500" contradicts "2500" in row 3 (plan P).',
      'plans.csv row 3, deductible: "2500" contradicts "1500" in row 2 (plan P).',
    ],
  });
  expect(await read(withRows(visit, visit.replace('$30', '$45')))).toMatchObject({
    prices: [['Visit', undefined]],
    said: [
      expect.stringContaining('"$30" contradicts "$45"'),
      expect.stringContaining('"$45" contradicts "$30"'),
    ],
  });
  // A row that is repeated exactly is not a contradiction.
  expect((await read(withRows(visit, visit))).prices).toEqual([['Visit', 30]]);
});

test.each([
  ['P,', '1.23457E+13,', 'plan: "1.23457E+13" is a long number that a spreadsheet shortened'],
  ['1500', '1,500', 'Put numbers such as "1,500" in quotes'],
  ['1500', '#N/A', 'deductible: "#N/A" is an error: correct its formula'],
  ['TX', 'Texes', 'state: "Texes" is not in a recognized format'],
  ['2026-01-01', '2/30/2026', 'validFrom: "2/30/2026" is not a valid date'],
  ['yes', 'constructor', 'covered: "constructor" is not in a recognized format'],
  ['yes,$30', 'yes,Not covered', 'covered: "yes" contradicts the price "Not covered"'],
  ['yes,$30', 'no,$30', 'covered: "no" contradicts the price "$30"'],
  ['$30,', '$30,$5', 'coinsurance: "$5" is not in a recognized format'],
  ['yes,$30,', 'no,,20%', 'covered: "no" contradicts the price "20%"'],
  ['P,2026', 'P,26', 'planYear: "26" is not in a recognized format'],
  ['1500,Visit,yes,$30,', '1,500,Visit,yes,$30', 'benefit: "500" is not a name'],
  ['$30,', '$30,,', 'is in a row with 12 cells under 11 columns'],
  ['1500', '1.500', 'deductible: "1.500" may be 1500 or 1.5'],
  ['Visit', '', 'benefit: is empty, but the row has a covered'],
])('reports the cell %p when it is damaged to %p', async (cell, damaged, problem) => {
  const { said } = await convert(withRows(visit.replace(cell, damaged)));
  expect(said.join('\n')).toContain(problem);
});

test.each([
  ['TX', 'texas', { state: 'TX' }],
  ['yes,$30,', 'Y,Free,', { benefits: [{ covered: true, copay: 0 }] }],
  ['yes,$30,', 'x,$30/visit,', { benefits: [{ covered: true, copay: 30, per: 'visit' }] }],
  ['yes,$30,', 'N,N/A,-', { benefits: [{ covered: false }] }],
  ['1500', 'None', { planCostShares: { deductible: 0 } }],
  ['yes,$30,', 'no,,100%', { benefits: [{ covered: false }] }],
  ['$30,', '20%,None', { benefits: [{ coinsurance: 0.2 }] }],
])('reads the words that people use: %p as %p', async (cell, word, plan) => {
  const { plans, said } = await convert(withRows(visit.replace(cell, word)));
  expect([plans, said]).toMatchObject([[plan], []]);
});

test('one file has one decimal sign, and one order of day and month', async () => {
  const rows = (first: string, day: string, ...others: readonly string[]) => {
    const begin = `P;2026;;PPO;;${day};0;Visit;yes;${first};`;
    return [
      header.replaceAll(',', ';'),
      begin,
      ...others.map((price, at) => `P;;;;;;;S${at};yes;${price};`),
    ].join('\n');
  };
  const read = async (csv: string) => {
    const { plans, said } = await convert(csv);
    const [{ validFrom, benefits = [] } = {}] = plans;
    return { validFrom, copays: benefits.map(({ copay }) => copay), count: said.length };
  };
  const american = { validFrom: '2026-01-04', copays: [1250, undefined, 30.5], count: 1 };
  expect(await read(rows('30.50', '01/04/2026', '1,250', '1.250'))).toEqual(american);
  const german = { validFrom: '2026-01-04', copays: [undefined, 1250, 30.5], count: 1 };
  expect(await read(rows('30,50', '01/04/2026', '1,250', '1.250'))).toEqual(german);
  // The decimal comma is in doubt, which holds up the plan.
  const mixed = { validFrom: undefined, copays: [], count: 2 };
  expect(await read(rows('30.50', '01/04/2026', '1,250', '2,50'))).toEqual(mixed);
  const dayFirst = rows('5', '01/04/2026')
    .replace('validFrom', 'validFrom;validTo')
    .replace('2026;0', '2026;31/12/2026;0');
  expect((await convert(dayFirst)).plans).toMatchObject([{ validFrom: '2026-04-01', validTo: '2026-12-31' }]);
  const both = dayFirst.replace('01/04', '12/31');
  expect(
    (await convert(`${both}\n${both.split('\n')[1]?.replace('P;', 'Q;').replace('12/31', '1/4')}`)).said,
  ).toEqual([
    'plans.csv row 3, validFrom: "1/4/2026" could be month/day or day/month: write dates as 2026-01-31 (plan Q).',
  ]);
});

test('premiums have the order of day and month that other cells of their table show', async () => {
  const files = {
    'plans.csv': withRows(visit),
    'premiums.csv':
      'plan,planYear,ratingArea,counties,validFrom,validTo\nP,2026,1,48201,1/4/2026,30/6/2026\nP,2026,1,48201,1/7/2026,\n',
  };
  const { plans, said } = await convertFiles(files);
  expect([plans[0]?.premiums, said]).toEqual([
    [
      { ratingArea: 1, counties: ['48201'], validFrom: '2026-04-01', validTo: '2026-06-30' },
      { ratingArea: 1, counties: ['48201'], validFrom: '2026-07-01' },
    ],
    [],
  ]);
});

test('reads headings above the columns, and names unknown networks', async () => {
  const [above, names] = [',,,,,,,,,In-network,,Out-of-network,', `${header},copay,coinsurance`];
  const { plans } = await convert([above, names, `${visit},$90,`].join('\n'));
  expect(plans[0]?.benefits?.[0]).toMatchObject({
    copay: 30,
    otherTiers: [{ tier: 'out-of-network', copay: 90 }],
  });
  await expect(convert(`${names}\n${visit},$90,\n`)).rejects.toThrow('has two columns "copay"');
  await expect(convert(`${header},2025 copay\n${visit},$90\n`)).rejects.toThrow(
    'has an unknown column "2025 copay"',
  );
});

test('leaves out totals, and says so', async () => {
  const { plans, said } = await convert(withRows(visit, 'Total,,,,,,1500,,,$30,'));
  expect([plans.length, said]).toEqual([1, ['plans.csv row 3 was skipped because it has totals.']]);
});

test('a plan may continue in another table, without its year', async () => {
  const more = 'plan,planYear,benefit,covered\nP,,X-ray,yes\n';
  const { plans, said } = await convertFiles({ 'plans.csv': withRows(visit), 'more.csv': more });
  expect([plans, said]).toMatchObject([[{ benefits: [{ name: 'Visit' }, { name: 'X-ray' }] }], []]);
});

test('the earlier sheet counts if a later one contradicts it', async () => {
  const sheets = [visit, visit.replace('$30', '$45')].map((row, at) => ({
    sheet: `S${at}`,
    data: [header, row].map((line) => line.split(',').map((value) => ({ value }))),
  }));
  const { plans, said } = await convertFiles({ 'plans.xlsx': await writeExcelFile(sheets).toBuffer() });
  expect(plans).toMatchObject([{ benefits: [{ copay: 30 }] }]);
  expect(said).toEqual([
    'plans.xlsx, sheet S1, row 2, copay: "$45" contradicts "$30" in sheet S0, row 2, which is used (plan P).',
  ]);
});

test('reads the amounts, costs, documents and attributes of a plan', async () => {
  const amounts = {
    familyDeductible: 1,
    drugDeductible: 2,
    familyDrugDeductible: 3,
    outOfPocketLimit: 4000,
    familyOutOfPocketLimit: 5,
  };
  const own = {
    birthCost: 6,
    diabetesCost: 7,
    fractureCost: 8,
    issuer: 'I',
    market: 'Individual',
    metalLevel: 'Gold',
  };
  const more = {
    ...amounts,
    ...own,
    'combined deductible': 9,
    'document sbc': 'https://a.example/',
    'attribute a': 'b',
    exclusions: 'E',
    notes: 'N',
  };
  const { plans } = await convert(`${header},${Object.keys(more)}\n${visit},${Object.values(more)}`);
  expect(plans).toMatchObject([
    {
      ...own,
      documents: { sbc: 'https://a.example/' },
      attributes: { a: 'b' },
      planCostShares: { ...amounts, otherTiers: [{ tier: 'combined', deductible: 9 }] },
      benefits: [{ exclusions: 'E', notes: 'N' }],
    },
  ]);
});

test('a deductible above the out-of-pocket maximum counts only if it is confirmed', async () => {
  const csv = `${header},outOfPocketLimit\n${visit},900`;
  expect(await convert(csv)).toEqual({
    plans: [],
    said: [expect.stringContaining('row 2, deductible: "1500" is above the out-of-pocket maximum of $900')],
  });
  const [stated] = await readStated([new File([csv], 'plans.csv')]);
  const { plan } = mergeStated(stated, undefined, { isConfirmed: true });
  expect(mergeStated(stated, plan)).toMatchObject({
    plan: { planCostShares: { deductible: 1500 } },
    cells: [],
  });
});

test('group headings above the header are not taken for it', async () => {
  const { plans, said } = await convert(`Plan,,,,,,,Benefit,,In-network\n${withRows(visit)}`);
  expect([plans, said]).toEqual([(await convert(withRows(visit))).plans, []]);
});

test.each([
  ['Sales region', 'salesRegion'],
  ['ATTRIBUTE REGION', 'region'],
  ['custom commission', 'commission'],
  ['2nd año', 'field2ndAno'],
  ['Desk', 'desk_2'],
  ['x'.repeat(70), 'x'.repeat(64)],
])('the advice about the unknown column %s gives a name that works', async (column, name) => {
  const withColumn = (last) => convert(`${header},attribute desk,${last}\n${visit},4,North`);
  await expect(withColumn(column)).rejects.toThrow(
    `name it "attribute ${name}". Attributes are public. For private fields, use a table with one row per plan`,
  );
  expect((await withColumn(`attribute ${name}`)).plans[0].attributes[name]).toBe('North');
});

test.each(['', 'visit', 'office-visit'])(
  'a row with the code "%s" changes the stored benefit that has its name and no code',
  async (code) => {
    const [plan] = (await convert(withRows(visit))).plans;
    const { code: _, ...uncoded } = { ...plan.benefits[0], objectId: 'own', custom: { vendor: 'Birch' } };
    const other = { ...uncoded, objectId: 'other', name: 'Massage' };
    const stored = { ...plan, benefits: [other, uncoded] };
    const csv = `plan,planYear,benefit,code,copay\nP,2026,Visit,${code},$10`;
    const [stated] = await readStated([new File([csv], 'plans.csv')]);
    const changed = { code: code || 'visit', copay: 10, custom: uncoded.custom };
    expect(mergeStated(stated, stored).plan.benefits).toEqual([other, expect.objectContaining(changed)]);
    expect(mergeStated(stated, stored, { removesMissing: true }).plan.benefits).toMatchObject([changed]);
  },
);
