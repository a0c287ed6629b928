/** A doubt holds up its row until a person corrects or confirms it, and is not raised again for a stored value. */

import { expect, test } from 'bun:test';
import { describe } from '../sheets/unreadable.ts';
import { pack, toWorkbook } from '../sheets/workbook.fixture.ts';
import { toDefault } from './catalog/review-types.ts';
import { openFiles } from './layouts.ts';
import { MemoryStore } from './store.fixture.ts';

const given = [
  toDefault('planYear', '2027'),
  toDefault('planType', 'PPO'),
  { header: 'Memo', meaning: 'ignore' },
  { header: 'Fee', meaning: 'planCopay' },
];

async function run(store, files, options = {}) {
  const cells = [];
  const onDecision = (decision) => cells.push(...decision.cells.map(describe));
  const named = typeof files === 'string' || files instanceof Uint8Array ? { plans: files } : files;
  const { kinds, said } = await store.import(named, {
    choices: { given, isAccepted: true },
    onDecision,
    ...options,
  });
  return { kinds, cells, said: said.join('\n') };
}

const tableHeader = 'plan,planYear,planType,validFrom,deductible,benefit,covered,copay,notes';
const toTable = (deductible, second, day = '2027-01-01') =>
  `${tableHeader}\nA,2027,PPO,${day},${deductible},X-ray,yes,$5,\n${second}\n`;

/** Each function gives a file in which the plan A has a doubt, and this deductible. */
const doubtful = {
  'a copay of 0.2 in a plan table': [
    (amount) => toTable(amount, 'A,2027,,,,Visit,yes,0.2,'),
    'may mean 20% coinsurance',
  ],
  "a plan's own copay of 0.2": [(amount) => `ID,Ded,Fee\nA,${amount},0.2\n`, 'would be a copay of $0.20'],
  'a date with points': [(amount) => `ID,Ded,Start\nA,${amount},4.1.2027\n`, 'may mean 2027-04-01'],
  'a date with points in a plan table': [(amount) => toTable(amount, '', '4.1.2027'), 'may mean 2027-04-01'],
  'a start in another time zone': [
    (amount) => `ID,Ded,Start\nA,${amount},2027-03-31 19:00:00\n`,
    'the time 19:00',
  ],
  'an end in another time zone': [
    (amount) => `plan,deductible,validTo\nA,${amount},1/1/2028 4:59:59 AM\n`,
    'the time 4:59',
  ],
  'a start in another time zone in a plan table': [
    (amount) => toTable(amount, '', '12/31/2026 7:00 PM'),
    'the time 19:00',
  ],
  'a placeholder as a type': [(amount) => `plan,planType,deductible\nA,TBD,${amount}\n`, 'a placeholder'],
  'a placeholder as a metal level': [
    (amount) => `plan,metalLevel,deductible\nA,t.b.a.,${amount}\n`,
    'a placeholder',
  ],
  'a placeholder as a type in a plan table': [
    (amount) => toTable(amount, '').replace('PPO', 'N/A'),
    'a placeholder',
  ],
  'a partly struck-out text': [
    (amount) => toWorkbook(`plan,planType,deductible\nA,~HMO~ PPO,${amount}`),
    '"HMO PPO" has a struck-out part',
  ],
  'a partly struck-out text in a plan table': [
    (amount) => toWorkbook(toTable(amount, 'A,2027,,,,Visit,yes,$20,~No~ referral')),
    '"No referral" has a struck-out part',
  ],
  'a short year': [(amount) => `ID,Ded,Founded\nA,${amount},7/1/98\n`, 'a day in 2098'],
  'a lost time under an exported header': [
    (amount) => `plan,deductible,custom seen (date)\nA,${amount},2026-08-14 21:30\n`,
    'would lose its time',
  ],
  'a decimal comma among points': [
    (amount) => `ID,Ded,PCP,ER\nA,${amount},"15,00",90.50\n`,
    'a digit may be missing',
  ],
  'a struck-out price': [(amount) => toWorkbook(`ID,Ded,PCP\nA,${amount},~$20`), 'PCP: "$20" is struck out'],
  'a struck-out number': [(amount) => toWorkbook(`ID,Ded,PCP\nA,${amount},~20`), 'PCP: "20" is struck out'],
  'a struck-out price in a plan table': [
    (amount) => toWorkbook(toTable(amount, 'A,2027,,,,Visit,yes,~$20,')),
    'copay: "$20" is struck out',
  ],
  'a hidden benefit': [
    (amount) => toWorkbook(toTable(amount, '!A,2027,,,,Visit,yes,$20,')),
    'in a hidden row',
  ],
  'a struck-out benefit': [
    (amount) => toWorkbook(toTable(amount, 'A,2027,,,,~Visit,yes,$20,')),
    '"Visit" is struck out',
  ],
  'a cell that may have swallowed a row': [
    (amount) => `ID,Ded,Notes\nA,${amount},"call\nB,7,ok"\n`,
    'stray or missing quotation mark',
  ],
};

test.each(Object.entries(doubtful))(
  '%s is held up until it is confirmed, and not again',
  async (_, [toFile, problem]) => {
    const store = new MemoryStore();
    expect(await run(store, toFile(500))).toMatchObject({
      kinds: ['invalid'],
      cells: [expect.stringContaining(problem)],
    });
    expect(await run(store, toFile(500), { isConfirmed: true })).toMatchObject({ kinds: ['new'], cells: [] });
    for (const replaces of [true, false])
      expect(await run(store, toFile(500), { replaces })).toMatchObject({ kinds: ['unchanged'], cells: [] });
    expect(await run(store, toFile(750))).toMatchObject({ kinds: ['changed'], cells: [] });
  },
);

test.each([
  ['hidden', (amount) => `!A,${amount},$20`, 'is in a hidden row'],
  ['struck out', (amount) => `~A,~${amount},~$20`, 'is in a row that is struck out'],
  ['struck out in its key', (amount) => `~A,${amount},$20`, 'is struck out'],
])('a row that is %s is held up whenever it would change its plan', async (_, toRow, problem) => {
  const store = new MemoryStore();
  const toFile = (amount) => toWorkbook(`ID,Ded,PCP\n${toRow(amount)}\nB,5,$5`);
  const cells = [expect.stringContaining(`row 2, ID: "A" ${problem}`)];
  expect(await run(store, toFile(500))).toMatchObject({ kinds: ['invalid', 'new'], cells });
  await run(store, toFile(500), { isConfirmed: true });
  expect(await run(store, toFile(500))).toMatchObject({ kinds: ['unchanged', 'unchanged'], cells: [] });
  expect(await run(store, toFile(750))).toMatchObject({
    kinds: ['kept', 'unchanged'],
    cells,
    said: expect.stringContaining('kept, because a value must be corrected or confirmed'),
  });
});

test('a struck-out cell in an ignored column holds up nothing', async () => {
  expect((await run(new MemoryStore(), toWorkbook('ID,Ded,Memo\nA,5,~old'))).kinds).toEqual(['new']);
});

test('a struck-out row of a stored plan gets a warning that the plan stays', async () => {
  const store = new MemoryStore();
  await run(store, toWorkbook('ID,Ded,PCP\nA,5,$5'));
  expect(await run(store, toWorkbook('ID,Ded,PCP\n~A,~5,~$5'))).toMatchObject({
    kinds: ['unchanged'],
    said: expect.stringContaining('row 2. Striking out a row deletes no stored plan.'),
  });
});

test('a struck-out cell is found in a single run of rich text, in a merged range, and in a second table', async () => {
  const store = new MemoryStore();
  const toRow = (...cells) =>
    `<row>${cells.map((xml) => `<c t="inlineStr"><is>${xml}</is></c>`).join('')}</row>`;
  const plain = (...texts) => texts.map((text) => `<t>${text}</t>`);
  const rows =
    toRow(...plain('ID', 'Ded', 'PCP')) + toRow(...plain('A', '5'), '<r><rPr><strike/></rPr><t>$20</t></r>');
  expect((await run(store, pack({ sheets: [['', `<sheetData>${rows}</sheetData>`]] }))).kinds).toEqual([
    'invalid',
  ]);
  const merged = toWorkbook('ID,Ded,PCP\nA,5,~$20\nB,5', '<mergeCell ref="C2:C3"/>');
  expect((await run(store, merged)).kinds).toEqual(['invalid', 'invalid']);
  const { cells } = await run(store, toWorkbook('ID,Ded,PCP\nA,5,$20\nPCP,ID,Ded\n~$30,B,5'));
  expect(cells).toEqual([expect.stringContaining('row 4, PCP: "$30" is struck out')]);
});

const toFilter = (range, criteria = '<filters><filter val="B"/></filters>') =>
  `<autoFilter ref="${range}"><filterColumn colId="0">${criteria}</filterColumn></autoFilter>`;

test.each([
  ['a filter', 'new', toFilter('A1:C3')],
  ['a filter on whole columns', 'new', toFilter('A:C')],
  ["a table's filter", 'new', '', { table: toFilter('A1:C3') }],
  ['an advanced filter', 'new', '<sheetPr filterMode="1"/>'],
  ['a filter without criteria', 'invalid', toFilter('A1:C3', '')],
  ['a filter of other rows', 'invalid', toFilter('A5:C9')],
  ['the filter of a saved view', 'invalid', `<customSheetView>${toFilter('A1:C3')}</customSheetView>`],
])('a hidden row in a sheet with %s is %s', async (_, kind, ...more) => {
  const { kinds } = await run(new MemoryStore(), toWorkbook('ID,Ded,PCP\n!A,5,$5\nB,5,$5', ...more));
  expect(kinds).toEqual([kind, 'new']);
});

test('a date with points raises no doubt if another shows that the day is first', async () => {
  expect((await run(new MemoryStore(), 'ID,Ded,Start\nA,5,4.1.2027\nB,5,15.1.2027\n')).kinds).toEqual([
    'new',
    'new',
  ]);
});

test('a value that the user has corrected raises no doubt', async () => {
  const choices = { given: [...given, { header: 'Fee', value: '0.2', meaning: '$0.20' }], isAccepted: true };
  expect((await run(new MemoryStore(), 'ID,Ded,Fee\nA,5,0.2\n', { choices })).kinds).toEqual(['new']);
});

test.each([
  ['a sheet', (issuer, name) => `ID,Carrier,Plan Name,Ded\nA,${issuer},${name},5\n`],
  [
    'a plan table',
    (issuer, name) => `issuer,planName,${toTable(5, '').replace('\n', `\n${issuer},${name},`)}`,
  ],
])('in %s, a key that gets both another insurer and another name is held up', async (_, toFile) => {
  const store = new MemoryStore();
  await run(store, toFile('Elm', 'Elm Gold'));
  expect(await run(store, toFile('Fir', 'Fir Basic'))).toMatchObject({
    kinds: ['kept'],
    cells: [expect.stringContaining('"Fir Basic" from Fir would replace "Elm Gold" from Elm')],
  });
  expect((await run(store, toFile('ELM.', 'Elm Plus'))).kinds).toEqual(['changed']);
  expect((await run(store, toFile('Oak', 'Elm Plus'))).kinds).toEqual(['changed']);
  expect((await run(store, toFile('Fir', 'Fir Basic'), { isConfirmed: true })).kinds).toEqual(['changed']);
});

test.each([
  ['breaks the rules of CSV', 'ID,Ded,Notes,Region\nA,5,"call,"West\n'],
  ['may have swallowed a row into an ignored column', 'ID,Ded,Memo\nA,5,"call\nB,7,ok"\n'],
])('a quotation mark that %s is in doubt in every import', async (_, file) => {
  const store = new MemoryStore();
  await run(store, file, { isConfirmed: true });
  expect(await run(store, file)).toMatchObject({
    kinds: ['kept'],
    cells: [expect.stringContaining('quotation mark')],
  });
});

test('a stray quotation mark in the header refuses the file', async () => {
  const file = `${tableHeader.replace(',copay,notes', ',"copay,"notes')}\nA,2027,PPO,2027-01-01,5,X-ray,yes,$5,\n`;
  const sheet = 'ID,Ded,"Notes,"Region\nA,5,call,West\n';
  for (const text of [file, sheet])
    await expect(run(new MemoryStore(), text)).rejects.toThrow('row 1 seems to have a stray');
});

const toRates = (first, second) => ({
  'plans.csv': toTable(5, ''),
  rates: toWorkbook(`plan,planYear,ratingArea,counties,validFrom,age 0\nA,2027,1,48201,${first}\n${second}`),
});

test('a hidden row of rates is held up unless its rates are stored', async () => {
  const store = new MemoryStore();
  const toFiles = (shown, hidden) => toRates(`,${shown}`, `!A,2027,2,48113,,${hidden}`);
  expect((await run(store, toFiles(300, 400))).cells).toEqual([
    expect.stringContaining('row 3, plan: "A" is in a hidden'),
  ]);
  expect(store.plans.A.premiums).toMatchObject([{ ratingArea: 1 }]);
  await run(store, toFiles(300, 400), { isConfirmed: true });
  expect(await run(store, toFiles(310, 400))).toMatchObject({ kinds: ['changed'], cells: [] });
  expect((await run(store, toFiles(310, 410))).kinds).toEqual(['kept']);
});

test('a doubtful date of rates is not raised again when the rates change', async () => {
  const store = new MemoryStore();
  expect((await run(store, toRates('1.4.2027,300', ''))).cells).toEqual([
    expect.stringContaining('may mean'),
  ]);
  await run(store, toRates('1.4.2027,300', ''), { isConfirmed: true });
  expect(await run(store, toRates('1.4.2027,310', ''))).toMatchObject({ kinds: ['changed'], cells: [] });
});

test.each([
  ['a sheet', `ID,Ded,PCP,ER,Rx\n${'B,5,$20,$250,$10\n'.repeat(30)}A,5,$20,$2`],
  ['a plan table', `${toTable(5, '')}B,2027,PPO,2027-01-01,5,X-ray,yes,$2`],
])('%s that was cut within a row is refused before any plan', async (_, file) => {
  const store = new MemoryStore();
  await expect(run(store, file)).rejects.toThrow('may be cut off');
  expect(store.plans).toEqual({});
  expect((await run(store, `${file},`)).kinds).toEqual(['new', 'new']);
});

test.each([
  ['a sheet', 'plan,planYear,planType,deductible\n'],
  ['a plan table', `${tableHeader}\n`],
])('%s with only a header fails the import', async (_, text) => {
  const files = await openFiles([new File([text], 'a.csv')], {});
  expect(await Array.fromAsync(files.read({ org: 'a' }))).toEqual([
    { kind: 'gap', text: 'a.csv has a header, but no plans.' },
  ]);
});

test.each([
  '2027-01-01T06:00:00Z',
  '2027-01-01 12:00',
  '2027-12-31 23:59:59',
  '12/31/2027 11:59 PM',
  '1/1/2027 12:30 AM',
])('the start %s raises no doubt, and neither does the time of a custom date', async (start) => {
  const choices = { given: [...given, { header: 'Seen', meaning: 'custom seen (date)' }], isAccepted: true };
  const file = `ID,Ded,Start,Seen\nA,5,${start},2026-08-14 21:30\n`;
  expect((await run(new MemoryStore(), file, { choices })).kinds).toEqual(['new']);
});

test("a year in another time zone does not give this year's plan next year's prices", async () => {
  const store = new MemoryStore();
  const toFile = (year, amount) => `plan,planYear,deductible\nA,${year},${amount}\n`;
  expect((await run(store, toFile('2026-06-30 19:00', 500))).kinds).toEqual(['new']);
  expect((await run(store, toFile('2026-12-31 19:00', 750))).cells).toEqual([
    expect.stringContaining('planYear: "2026-12-31 19:00" has the time 19:00'),
  ]);
  expect(store.plans.A.planCostShares.deductible).toBe(500);
});

test("a workbook's date is doubted for the time that its cell does not show", async () => {
  const toText = (text) => `<c t="inlineStr"><is><t>${text}</t></is></c>`;
  const toRow = (id, serial) => `<row>${toText(id)}${toText('5')}<c s="1"><v>${serial}</v></c></row>`;
  const header = ['plan', 'deductible', 'validTo'].map(toText).join('');
  const rows = `<row>${header}</row>${toRow('A', '46751.7916666666')}${toRow('B', '46752.9999884259')}`;
  const file = pack({ sheets: [['', `<sheetData>${rows}</sheetData>`]], formats: ['yyyy-mm-dd'] });
  expect(await run(new MemoryStore(), file)).toMatchObject({
    kinds: ['invalid', 'new'],
    cells: [expect.stringContaining('has the time 19:00')],
  });
});

const startOfSheet = 'ID,Ded,PCP,ER\nB,5,$5,$5\nA,5,';
const startOfTable =
  'plan,planYear,planType,validFrom,deductible,benefit,covered,notes,copay\nA,2027,PPO,2027-01-01,5,X-ray,yes,';
const startOfRates =
  'plan,planYear,ratingArea,counties,age 0,age 64\nA,2027,1,48201,200,600\nA,2027,2,48113,';

/** Imports a file that ends with `second` over one that ends with `first`. */
async function runEndings(start, first, second, options = {}) {
  const store = new MemoryStore();
  const toFiles = (end) => ({ ...(start === startOfRates && { table: toTable(5, '') }), file: start + end });
  expect((await run(store, toFiles(first))).cells).toEqual([]);
  return await run(store, toFiles(second), { removesMissing: start === startOfRates, ...options });
}

test.each([
  ['a sheet', startOfSheet, '$25,$250\n', '$20\n', 'alone lacks cells'],
  ['a plan table', startOfTable, 'call,$250\n', 'call\n', 'alone lacks cells'],
  ['a rate table', startOfRates, '300,400\n', '300\n', 'alone lacks cells'],
  ['a sheet', startOfSheet, '$25,$250\n', '$25,$2', 'the beginning of the stored value'],
  ['a sheet', startOfSheet, '$25,$250 after deductible\n', '$25,$250', 'the beginning of the stored value'],
  [
    'a sheet',
    'plan,deductible,validTo\nA,5,',
    '12/31/2027\n',
    '12/31/20',
    'the beginning of the stored value',
  ],
  [
    'a sheet',
    'plan,deductible,custom fee (number)\nA,5,',
    '4.25%\n',
    '4.2',
    'the beginning of the stored value',
  ],
  ['a plan table', startOfTable, ',$250\n', ',$25', 'the beginning of the stored value'],
  ['a plan table', startOfTable, ',$250\n', ',', 'the beginning of the stored value'],
  ['a rate table', startOfRates, '300,400\n', '300,', 'the beginning of the stored value'],
  ['a rate table', startOfRates, '300,400.75\n', '300,400', 'the beginning of the stored value'],
])(
  'the end of %s that may be cut off is held up until it is confirmed (%#)',
  async (_, start, first, second, problem) => {
    const { kinds, cells } = await runEndings(start, first, second);
    expect(kinds.at(-1)).toBe('kept');
    expect(cells).toEqual([expect.stringContaining(problem)]);
    expect((await runEndings(start, first, second, { isConfirmed: true })).kinds.at(-1)).toBe('changed');
  },
);

test.each([
  [startOfSheet, '$25,$250\n', '$25,'],
  [startOfTable, ',$250\n', ','],
])('a file that ends after a comma removes no value, even on request (%#)', async (...endings) => {
  const { kinds, cells } = await runEndings(...endings, { removesMissing: true });
  expect([kinds.at(-1), cells]).toEqual([
    'kept',
    [expect.stringContaining('the beginning of the stored value')],
  ]);
});

test.each([
  ['other rows lack cells, too', 'ID,Ded,PCP,ER\nB,5,$5\nA,5,', '$25\n', '$2\n'],
  ['a line break follows the last cell', startOfSheet, '$25,$250', '$25,$2\n'],
  ["a sheet's last cell is another value", startOfSheet, '$25,$250', '$25,$300'],
  ["a sheet's last cell stays", startOfSheet, '$25,$250', '$2,$250'],
  ["a plan table's last cell is another value", startOfTable, ',$250', ',$300'],
  ["a rate table's last cell stays", startOfRates, '300,400', '310,400'],
  ["a rate table's last cell stays blank", startOfRates, '300,', '290,'],
])('a change in the last row raises no doubt if %s', async (_, ...endings) => {
  const { kinds, cells } = await runEndings(...endings);
  expect({ kind: kinds.at(-1), cells }).toEqual({ kind: 'changed', cells: [] });
});

test.each([
  [startOfSheet, '$25\n'],
  [startOfTable, 'call\n'],
  [startOfRates, '300\n'],
])('a short last row raises no doubt if its plan is new or unchanged (%#)', async (start, end) => {
  expect((await runEndings(start, end, end)).cells).toEqual([]);
});
