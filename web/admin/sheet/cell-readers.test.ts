/** Gives the same cells to the three readers: a catalog, a plan table, and the editor. */
import { describe, expect, test } from 'bun:test';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { convertCatalog } from '../../../files/plans/catalog/catalog.fixture.ts';
import { convertFiles } from '../../../files/plans/convert.fixture.ts';
import { MemoryStore } from '../../../files/plans/store.fixture.ts';
import { writeWorkbook } from '../../../files/sheets/write-workbook.ts';
import { toPrice } from '../../../src/plan/care/cost-sharing.ts';
import { amountFields, toBenefitField } from './cost-fields.ts';
import { findCustomType, parseCustom } from './custom-values.ts';
import { listDetailFields } from './detail-fields.ts';
import { silver } from './sheet.fixture.ts';

/** The `value` is absent if the cell is refused. `says` is a part of an import's only message. */
interface Outcome {
  readonly value?: unknown;
  readonly says?: string;
}

interface Case extends Outcome {
  readonly kind: keyof typeof kinds;
  /** `^1^` is raised, `~1~` is struck out, and `*1*` is bold. Nobody can type those in the editor. */
  readonly cell: string;
  /** The cells below it in a file. */
  readonly beside?: readonly string[];
  /** Where a reader differs from a catalog's. */
  readonly table?: Outcome & { readonly because: string };
  readonly editor?: Outcome & { readonly because: string };
}

const unrecognized = 'is not in a recognized format';
const marked = 'has a raised or struck-out part';
const strictTable = {
  says: unrecognized,
  because: 'plan tables have only the wording of exports and CMS files',
};
const singleComma = { because: 'only a whole file can show that it has decimal commas' };

const cases: readonly Case[] = [
  { kind: 'amount', cell: '$1,500', value: 1500 },
  { kind: 'amount', cell: '1.500', says: 'may be 1500 or 1.5' },
  { kind: 'amount', cell: '$2,0000', says: 'has a misplaced comma' },
  { kind: 'amount', cell: '$15,00', beside: ['$2,500', '$3,000'], says: 'has a misplaced comma' },
  { kind: 'amount', cell: '$15,00', beside: ['$2,500', '10.50'], says: 'has a misplaced comma' },
  {
    kind: 'amount',
    cell: '$2,500',
    beside: ['$15,00', '$3,000'],
    value: 2500,
    says: '"$15,00" has a misplaced',
  },
  { kind: 'amount', cell: '15,50', beside: ['2.500'], value: 15.5, editor: singleComma },
  {
    kind: 'amount',
    cell: '15,50',
    beside: ['2.500', '3,000'],
    value: 15.5,
    says: '"3,000" may be',
    editor: singleComma,
  },
  {
    kind: 'amount',
    cell: '15,50',
    beside: ['412,345'],
    value: 15.5,
    says: '"412,345" may be',
    editor: singleComma,
  },
  {
    kind: 'amount',
    cell: '$15,00',
    beside: ['$20.50'],
    says: 'has a decimal comma',
    editor: singleComma,
  },
  { kind: 'amount', cell: '$2,500 max per calendar year', says: unrecognized },
  { kind: 'amount', cell: '$2,5000 max', says: unrecognized },
  { kind: 'amount', cell: '$2,500 copay', says: unrecognized },
  { kind: 'amount', cell: '$500^1^', says: marked },
  { kind: 'amount', cell: '~$400~ 500', says: marked },
  { kind: 'amount', cell: '^$^5*00*', value: 500 },

  { kind: 'price', cell: '$30 after deductible', value: '$30 copay after deductible' },
  { kind: 'price', cell: '20%', value: '20% coinsurance' },
  { kind: 'price', cell: '25', value: '$25 copay' },
  { kind: 'price', cell: 'Covered in full', value: 'No charge', table: strictTable },
  { kind: 'price', cell: 'Ded/20%', value: '20% coinsurance after deductible', table: strictTable },
  { kind: 'price', cell: '$0.20', value: '$0.20 copay' },
  {
    kind: 'price',
    cell: '0.2',
    says: unrecognized,
    table: {
      says: 'would be a copay of $0.20',
      because: 'its column is only for copays',
    },
  },
  { kind: 'price', cell: '$15,00', beside: ['$2,500', '$3,000'], says: 'has a misplaced comma' },
  { kind: 'price', cell: '$2,500 max per calendar year', says: unrecognized },
  { kind: 'price', cell: '$20^1^', says: marked },
  { kind: 'price', cell: '$20~ after deductible~', says: marked },
  { kind: 'price', cell: 'No charge~ after deductible~', says: marked },
  { kind: 'price', cell: '~$20~ copay', says: marked },
  { kind: 'price', cell: '~Not~ Covered', says: marked },
  { kind: 'price', cell: '~$20 copay~', says: 'is struck out' },

  { kind: 'date', cell: '4/1/27', value: '2027-04-01' },
  { kind: 'date', cell: '7/1/98', says: 'would be a day in 2098' },
  { kind: 'date', cell: '1-Jul-98', says: 'would be a day in 2098' },
  { kind: 'date', cell: '7/1/2098', value: '2098-07-01' },
  {
    kind: 'date',
    cell: '4.1.2027',
    beside: ['12/31/2027'],
    says: 'may mean 2027-04-01',
  },
  {
    kind: 'date',
    cell: '4.1.2027',
    beside: ['31.12.2027'],
    value: '2027-01-04',
    editor: { because: 'only a whole file can show that the day is first' },
  },
  { kind: 'date', cell: '2027-12-31T23:59:59Z', value: '2027-12-31' },

  { kind: 'name', cell: 'Gold 500^1^', value: 'Gold 5001' },
  { kind: 'name', cell: 'Gold~ Plus~', says: 'has a struck-out part' },

  { kind: 'custom yes/no', cell: 'Yes', value: true },
  { kind: 'custom yes/no', cell: 'FALSE', value: false },
  { kind: 'custom number', cell: '$1,500', value: 1500 },
  { kind: 'custom number', cell: '-4.125', value: -4.125 },
  { kind: 'custom number', cell: '80%', value: 0.8 },
  { kind: 'custom number', cell: '4,5', value: 4.5, editor: singleComma },
  { kind: 'custom number', cell: '$500^1^', says: marked },
  {
    kind: 'custom date',
    cell: '2026-08-14T21:30:00Z',
    says: 'would lose its time',
    editor: { value: '2026-08-14T21:30:00Z', because: 'a stored date is a text' },
  },
];

/** A plan table has no custom fields. In the editor, the `shown` value decides the type. */
const toCustomKind = (type: string, shown: unknown) => ({
  catalog: `custom own (${type})`,
  field: {
    read: (plan) => plan.custom?.own,
    parse: (text) => parseCustom({ type: findCustomType(shown) }, text),
  },
});

const toPlanKind = (name: string) => ({
  catalog: name,
  table: name,
  field: [...amountFields, ...listDetailFields(silver)].find(({ key }) => key.endsWith(`/${name}`)),
});

const kinds = {
  amount: toPlanKind('familyDeductible'),
  date: toPlanKind('validTo'),
  name: toPlanKind('planName'),
  price: {
    catalog: 'benefit specialist',
    table: 'copay',
    field: toBenefitField('specialist', { name: 'Specialist', code: 'specialist' }),
    shown: { copay: 10 },
  },
  'custom yes/no': toCustomKind('yes/no', false),
  'custom number': toCustomKind('number', 1),
  'custom date': toCustomKind('date', '2026-01-01'),
};

const formats = { '^': '<vertAlign val="superscript"/>', '~': '<strike/>', '*': '<b/><strike val="0"/>' };
const formattedPart = /([\^~*])(.+?)\1/g;

async function toWorkbook(rows: readonly Record<string, string>[]): Promise<File> {
  const columns = Object.keys(rows[0]).map((title) => ({ title }));
  const plain = await writeWorkbook([{ name: 'Plans', columns, rows: rows.map(Object.values) }]);
  const parts = unzipSync(await plain.bytes());
  const strings = strFromU8(parts['xl/sharedStrings.xml'])
    .replaceAll(/<t\b.*?<\/t>/g, '<r>$&</r>')
    .replaceAll(
      formattedPart,
      (_, sign, text) => `</t></r><r><rPr>${formats[sign]}</rPr><t>${text}</t></r><r><t>`,
    );
  return new File([zipSync({ ...parts, 'xl/sharedStrings.xml': strToU8(strings) })], 'plans.xlsx');
}

async function importCells(reader: 'catalog' | 'table', header: string, cells: readonly string[]) {
  const required = { planYear: '2027', planType: 'PPO', validFrom: '2027-01-01', deductible: '500' };
  const benefit = reader === 'table' && { benefit: 'Specialist', code: 'specialist', covered: 'yes' };
  const file = await toWorkbook(
    cells.map((cell, at) => ({ plan: `P${at}`, ...required, ...benefit, [header]: cell })),
  );
  return reader === 'table' ? convertFiles({ [file.name]: await file.bytes() }) : convertCatalog(file);
}

/** Puts a price into words. Of an unreadable one, a plan table keeps only the text. */
function toComparable(value: unknown): unknown {
  if (typeof value !== 'object') return value;
  return 'copay' in value || 'coinsurance' in value ? toPrice(value) : undefined;
}

for (const each of cases) {
  const { cell, beside = [] } = each;
  const kind = kinds[each.kind];
  const toTitle = (reader: string) => {
    const { value, because } = each[reader] ?? each;
    const result = value === undefined ? 'is refused' : `is read as ${value}`;
    return `${result} in the ${reader}${because ? `, because ${because}` : ''}`;
  };

  describe(`the ${each.kind} ${cell}${beside.length > 0 ? ` beside ${beside.join(' and ')}` : ''}`, () => {
    for (const reader of ['catalog', 'table'].filter((name) => name in kind))
      test(toTitle(reader), async () => {
        const { value, says } = each[reader] ?? each;
        const { plans, said } = await importCells(reader, kind[reader], [cell, ...beside]);
        const plan = plans.find(({ objectId }) => objectId.includes(':P0:'));
        expect({ value: plan && toComparable(kind.field.read(plan)), said }).toEqual({
          value,
          said: says === undefined ? [] : [expect.stringContaining(says)],
        });
      });

    // The editor needs no warning, because the cell shows at once how it was read.
    if (cell.search(formattedPart) < 0)
      test(toTitle('editor'), () => {
        expect(toComparable(kind.field.parse(cell, kind.shown).value)).toEqual((each.editor ?? each).value);
      });
  });
}

test.each(['catalog', 'table'])(
  'in a %s, three equal amounts outweigh two mistyped commas',
  async (reader) => {
    const cells = ['$15,00', '$25,00', '$2,500', '$2,500', '$2,500'];
    const { plans, said } = await importCells(reader, 'familyDeductible', cells);
    expect(plans.map((plan) => kinds.amount.field.read(plan))).toEqual([
      undefined,
      undefined,
      2500,
      2500,
      2500,
    ]);
    expect(said).toEqual(Array(2).fill(expect.stringContaining('has a misplaced comma')));
  },
);

const ownRow = { 'Plan Code': 'A1', Year: '2027', 'Plan Type': 'PPO', Deductible: '$500' };

test.each([
  [
    ['2026-08-14T21:30:00Z', '2026-08-15T00:00:00Z'],
    ['2026-08-14T21:30:00Z', '2026-08-15T00:00:00Z'],
  ],
  [['2026-08-14 21:30:00'], ['2026-08-14 21:30:00']],
  [
    ['2026-08-14T00:00:00.000Z', '8/15/2026 12:00 AM'],
    ['2026-08-14', '2026-08-15'],
  ],
])('with its proposed type, the custom column %j is stored as %j', async (cells, values) => {
  const rows = cells.map((cell, at) => ({ ...ownRow, 'Plan Code': `A${at}`, 'Approved At': cell }));
  const { plans, said } = await convertCatalog(await toWorkbook(rows), { isAccepted: true });
  expect({ values: plans.map(({ custom }) => custom.approvedAt), said }).toEqual({ values, said: [] });
});

test('a footnote mark changes no key, header, or proposed meaning, and no correction lets it into a price', async () => {
  const row = {
    ...ownRow,
    'Plan Code': 'A1^2^',
    'Fee 1^2^': '$5^1^',
    PCP: '$20^1^',
    ER: '$90^1^',
    Pair: '$10/$20^1^',
  };
  const given = [
    { header: 'ER', meaning: 'benefit emergency-room (no deductible)' },
    { header: 'Pair', meaning: 'drugDeductible / familyDrugDeductible' },
  ];
  const { plans, said, reviews } = await convertCatalog(await toWorkbook([row]), { given, isAccepted: true });
  expect(reviews[0].columns.slice(4, 6)).toMatchObject([
    { header: 'Fee 12', meaning: 'custom fee12 (number)' },
    { header: 'PCP', meaning: 'benefit primary-care' },
  ]);
  expect(plans).toMatchObject([{ objectId: 'example.com:A12:2027', benefits: [] }]);
  expect(said).toEqual(Array(4).fill(expect.stringContaining(marked)));
});

test.each([
  ['$500 / $1,000^1^', [[500, undefined]]],
  ['$500^1^ / $1,000', []],
  ['$500^1^ / $1,000^1^', []],
  ['~$400 /~ $500', []],
  ['$500 / ~Not~ Covered', [[500, undefined]]],
])('the deductibles %s are reported once, and only a half without a mark is read', async (cell, amounts) => {
  const given = [{ header: 'Deductible', meaning: 'deductible / familyDeductible' }];
  const file = await toWorkbook([{ ...ownRow, Deductible: cell }]);
  const { plans, said } = await convertCatalog(file, { given, isAccepted: true });
  expect(plans.map(({ planCostShares: costs }) => [costs.deductible, costs.familyDeductible])).toEqual(
    amounts,
  );
  expect(said).toEqual([expect.stringContaining(marked)]);
});

test('a partly struck-out half of a pair of prices is unreadable, and the other half is read', async () => {
  const given = [{ header: 'Visit', meaning: 'benefit primary-care / benefit specialist' }];
  const file = await toWorkbook([{ ...ownRow, Visit: '$20 / ~Not~ Covered' }]);
  const { plans, said } = await convertCatalog(file, { given, isAccepted: true });
  expect(plans[0].benefits).toMatchObject([{ code: 'primary-care', copay: 20 }]);
  expect(said).toEqual([expect.stringContaining(marked)]);
});

test('once it is confirmed, a struck-out word changes no key, header, or text', async () => {
  const row = { ...ownRow, 'Plan Code': 'A~B~', 'Sales~ Team~': '~East~ West', PCP: '~Not~ Covered' };
  const { plans, reviews } = await convertCatalog(
    await toWorkbook([row]),
    { isAccepted: true },
    [],
    false,
    true,
  );
  expect(plans).toMatchObject([{ objectId: 'example.com:AB:2027', custom: { salesTeam: 'East West' } }]);
  expect(reviews[0].columns.at(-1).meaning).toBe('benefit primary-care');
});

test.each(['catalog', 'table'])('in a %s, a partly struck-out NULL is still blank', async (reader) => {
  const { plans } = await importCells(reader, 'planName', ['NU~LL~']);
  expect(plans.map(({ planName }) => planName)).toEqual([undefined]);
});

test('a partly struck-out text still loses the apostrophe that protects it', async () => {
  const required = { planYear: '2027', planType: 'PPO', validFrom: '2027-01-01', deductible: '500' };
  const file = await toWorkbook([{ plan: 'P0', ...required, planName: "'+Plus~ Gold~" }]);
  const { plans } = await convertCatalog(file, {}, [], false, true);
  expect(plans).toMatchObject([{ planName: '+Plus Gold' }]);
});

test.each([
  ['~Not~ Covered', 'Not Covered', 'Not Covered'],
  ['Not Covered', 'Not Covered', '~Not~ Covered'],
])('of the prices %s, %s, and %s, the review counts one as unreadable', async (...prices) => {
  const rows = prices.map((PCP, at) => ({ ...ownRow, 'Plan Code': `A${at}`, PCP }));
  const { reviews } = await convertCatalog(await toWorkbook(rows));
  expect(reviews[0].warnings).toContainEqual(expect.stringContaining('1 cell is unreadable, in "PCP"'));
});

const tableRow = {
  plan: 'A1',
  planYear: '2027',
  planType: 'PPO',
  validFrom: '2027-01-01',
  deductible: '500',
  benefit: 'Specialist',
  covered: 'yes',
};

test.each([
  ["a company's price", ownRow, 'PCP', '$20 copay~ after deductible~'],
  ["a company's uncovered service", ownRow, 'PCP', '~Not~ covered'],
  ["a company's amount", ownRow, 'Deductible', '~5~00'],
  ["a plan table's price", tableRow, 'copay', '$20 copay~ after deductible~'],
  ["a plan table's coverage", tableRow, 'covered', '~Not~ covered'],
])(
  '%s is reported if a part is struck out, although its whole text is stored',
  async (_, row, header, cell) => {
    const store = new MemoryStore();
    const cells = [];
    for (const text of [cell.replaceAll('~', ''), cell]) {
      const files = { 'plans.xlsx': await toWorkbook([{ ...row, [header]: text }]) };
      await store.import(files, {
        choices: { isAccepted: true },
        onDecision: (each) => cells.push(each.cells),
      });
    }
    expect(cells).toMatchObject([[], [{ column: header, problem: expect.stringContaining(marked) }]]);
  },
);

test('a plan table does not store the text of a partly struck-out price', async () => {
  const file = await toWorkbook([{ ...tableRow, copay: '$20', 'out-of-network copay': '~Not~ covered' }]);
  const { plans, said } = await convertFiles({ [file.name]: await file.bytes() });
  expect(plans[0].benefits[0].otherTiers).toBeUndefined();
  expect(said).toEqual([expect.stringContaining(marked)]);
});

test('a plan table stores the text of a price with a footnote mark, which then holds up no change', async () => {
  const store = new MemoryStore();
  for (const deductible of ['500', '750'])
    await store.import({
      'plans.xlsx': await toWorkbook([{ ...tableRow, deductible, copay: '$20 if referred^1^' }]),
    });
  expect(store.plans.A1).toMatchObject({
    planCostShares: { deductible: 750 },
    benefits: [{ text: '$20 if referred1' }],
  });
});
