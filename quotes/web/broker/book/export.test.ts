/** An export on its way through the page: into storage, and from there into quotes, a workbook, and proposals. */
import { expect, test } from 'bun:test';
import { readBook } from '../../../people-files/book/read-book.ts';
import { renewBook } from '../../../people-files/book/renew-book.ts';
import { toRenewalSheets } from '../../../people-files/book/report.ts';
import { askRenewal, plan, toTestId } from '../../../rules/renewal/renewal.fixture.ts';
import { changeClient } from '../clients/changes.ts';
import { toClient } from '../clients/household.ts';
import { parseList, startList, writeList } from '../clients/list.ts';
import { addList, importBook } from '../clients/update.ts';
import { listAssumptions, listCautions } from './cautions.ts';
import { listPlans, openLetter, toCase } from './letter.ts';
import { describeNextStep } from './next-step.ts';

const [today, now] = ['2026-11-27', new Date(2026, 10, 27)];
const [a, b] = ['A1', 'B1'].map(toTestId);
const previousPlans = [a, b].map((id) => ({ objectId: `example.com:${id}:2026`, metalLevel: 'Silver' }));
const ask = async ({ zipCode, ...request }) =>
  request.include?.includes('previousPlans')
    ? { previousPlans }
    : askRenewal([plan('A1', 560), plan('B1', 560)], { currentPlan: undefined, ...request }).quote;

const read = (lines, corrections) => readBook(new File([lines.join('\n')], 'b.csv'), 2027, corrections);

function writeLetter(row) {
  const letter = toCase(row, today);
  const parts = [openLetter(letter), describeNextStep(letter, { agent: '', phone: '' })];
  return [
    ...parts.flatMap(Object.values),
    listCautions(letter),
    listAssumptions(letter, listPlans(letter)),
  ].join(' ');
}

async function take(lines, corrections) {
  const book = await read(lines, corrections);
  const stored = writeList(importBook(startList(now), book, today).list);
  const clients = parseList(stored, now).clients.map((client) => toClient(client, 2027));
  const renewals = await renewBook({ ...book, clients }, ask, undefined, now);
  return {
    stored,
    rows: renewals.rows.toSorted((one, other) => one.client.row - other.client.row),
    workbook: JSON.stringify(toRenewalSheets(renewals)),
  };
}

test('an immigration status reaches neither storage, the workbook, nor a proposal', async () => {
  const { stored, rows, workbook } = await take(
    [
      'Client,DOB,ZIP,Income,Plan,Citizenship,Spouse DOB,Spouse Immigration Status,Tobacco,Notes',
      `Al Ash,6/1/1986,77004,40000,${a},TPS,,,,`,
      `Bo Birch,6/1/1980,77004,60000,${a},Green card,2/2/1982,Asylee,,Wife has a work permit`,
      `Cy Cedar,6/1/1975,77004,41000,${a},Zork,,,,DACA until June`,
      `Di Dogwood,6/1/1970,77004,42000,${a},Quux,,,,Not a citizen`,
      `Ed Elm,6/1/1965,77004,43000,${a},,,,Refugee,`,
    ],
    { given: [{ header: 'Citizenship', value: 'Quux', meaning: 'Not eligible' }] },
  );
  expect(rows.map(({ quote }) => quote && quote.renewal.credit > 0)).toEqual([
    false,
    true,
    true,
    false,
    undefined,
  ]);
  expect(rows[0].conclusion.kind).toBe('credit-lost');
  expect(workbook).toContain('Al Ash');
  const letters = rows.filter(({ quote }) => quote).map(writeLetter);
  // Everyone is told what a credit requires.
  for (const text of [stored, workbook, ...letters])
    expect(text.replace('A tax credit requires an eligible immigration status', '')).not.toMatch(
      /\btps|green card|asylee|work permit|daca|zork|quux|refugee|citizen|immigration/i,
    );
});

test('a couple on two plans shares one credit', async () => {
  const header = 'Family ID,Client,DOB,ZIP,Income,Plan';
  const toRows = (other) => [`7,Al Ash,6/1/1986,77004,60000,${a}`, `7,Bea Ash,6/1/1988,77004,60000,${other}`];
  const credits = async (other) =>
    (await take([header, ...toRows(other)])).rows.map(({ quote }) => quote.subsidy.credit);
  const [[whole], [his, hers]] = [await credits(a), await credits(b)];
  expect(whole).toBeGreaterThan(0);
  // Each part is rounded to a dollar.
  expect(Math.abs(his + hers - whole)).toBeLessThanOrEqual(1);
});

test('a client whose row is now for the new year stays in the list', async () => {
  const toLines = (year) => [
    'Client,DOB,ZIP,Income,Plan,Plan Year,Status',
    `Al Ash,6/1/1986,77004,40000,${a},${year},Active`,
  ];
  const { list } = importBook(startList(now), await read(toLines(2026)), today);
  const { added, missing, changed } = importBook(list, await read(toLines(2027)), today);
  expect([added, missing]).toEqual([[], []]);
  expect(changed).toMatchObject([{ client: { listed: { newPolicy: { isCanceled: false } } } }]);
});

test.each(['Cancelled', 'Unpaid binder'])(
  '%s reopens a client who was done, but only once, and an older copy does not undo that',
  async (news) => {
    const header = 'Client,DOB,ZIP,Income,Plan,Plan Year,Status';
    const update = async (list, status) => {
      const book = await read([header, `Al Ash,6/1/1986,77004,40000,${a},2027,${status}`]);
      return importBook(changeClient(list, 1, { doneFor: 2027 }), book, today).list;
    };
    const done = changeClient(await update(startList(now), 'Active'), 1, { doneFor: 2027 });
    const reopened = await update(done, news);
    const again = await update(reopened, news);
    const lists = [reopened, again, addList(reopened, done), addList(done, reopened)];
    expect(lists.map(({ clients }) => clients[0].doneFor)).toEqual([undefined, 2027, undefined, undefined]);
  },
);

test.each([
  [570, /from \$570 to \$560/],
  [100, /^(?!.*\$550).*Our estimate differs from what you pay now/],
])(
  'a letter follows an export that says the client pays $%d, not the calculated $550',
  async (amount, text) => {
    const { rows } = await take([
      'Client,Age,ZIP,Income,Plan,Net Premium',
      `Al,40,77004,200000,${a},${amount}`,
    ]);
    expect(writeLetter(rows[0])).toMatch(text);
  },
);

test.each([
  ['On Exchange', 'No', /outside the Marketplace.* you may get \$\d+ a month/],
  ['ICHRA', 'Yes', /before your employer’s ICHRA allowance.* decline it and get a tax credit of \$\d+/],
])('a letter says what %s of %s costs in credit', async (header, cell, text) => {
  const { rows } = await take([`Client,Age,ZIP,Income,Plan,${header}`, `Al,40,77004,40000,${a},${cell}`]);
  expect(writeLetter(rows[0])).toMatch(text);
});

test('neither a letter nor the work list promises a renewal after a cancellation', async () => {
  const { rows, workbook } = await take([
    'Client,DOB,ZIP,Income,Plan,Plan Year,Status',
    `Al Ash,6/1/1986,77004,200000,${a},2026,Active`,
    `Al Ash,6/1/1986,77004,200000,${a},2027,Cancelled`,
  ]);
  expect(writeLetter(rows[0])).toStartWith('Your 2027 enrollment was canceled.');
  expect(writeLetter(rows[0])).not.toContain('renews');
  const [
    ,
    {
      rows: [cells],
      columns,
    },
  ] = JSON.parse(workbook);
  const read = (wanted) => cells[columns.findIndex(({ title }) => title === wanted)];
  expect(['Monthly now', 'In 2027'].map(read)).toEqual([550, null]);
});
