import { expect, test } from 'bun:test';
import { readBook } from './read-book.ts';

const [a, b] = ['12345TX0010001', '12345TX0010002'];
const header = 'Client,DOB,ZIP,Income,Plan,Effective Date,Status,Term Date,Product,Net Premium,Spouse DOB';
const al = 'Al Ash,6/1/1986,77004,50000';
const current = `${al},${a},1/1/2026,Active`;
const read = (...lines) => readBook(new File([`${lines.join('\n')}\n`], 'b.csv'), 2027);

/** Each client's current plan, and the new one. */
const summarize = ({ clients }) =>
  clients.map(({ planId, newPolicy }) => [planId, newPolicy?.isCanceled ? 'canceled' : newPolicy?.planId]);

test('a client has the new policy next to the current one', async () => {
  const book = await read(
    header,
    current,
    `"ASH, Al J.",06/01/1986,77004,52000,${b},1/1/2027,Active,,,$46.10`,
  );
  expect(book.clients).toMatchObject([
    { row: 2, planId: a, newPolicy: { isCanceled: false, planId: b, start: '2027-01-01', netPremium: 46.1 } },
  ]);
  expect(book.leftOut).toEqual([]);
});

test.each([
  ['canceled', [current, `${al},${b},1/1/2027,Cancelled`], [[a, 'canceled']]],
  ['ended on its first day', [current, `${al},${b},1/1/2027,Active,1/1/2027`], [[a, 'canceled']]],
  ['dental', [current, `${al},${b},1/1/2027,Active,,Dental`], [[a, undefined]]],
  [
    'chosen after a canceled one',
    [`${al},${a},1/1/2027,Cancelled`, current, `${al},${b},1/1/2027,Active`],
    [[a, b]],
  ],
  ['the only row', [`${al},${b},1/1/2027,Active`], [['', b]]],
  ['the only row, and canceled', [`${al},${b},1/1/2027,Cancelled`], [['', 'canceled']]],
  ['after one that ended', [`${al},${a},1/1/2026,Terminated`, `${al},${b},1/1/2027,Active`], [['', b]]],
  [
    'after one that ended with its year',
    [`${al},${a},1/1/2026,Inactive,12/31/2026`, `${al},${b},1/1/2027,Active`],
    [[a, b]],
  ],
  [
    'after a canceled one',
    [`${al},${a},1/1/2026,Cancelled,12/31/2026`, `${al},${a},1/1/2027,Active`],
    [['', a]],
  ],
  [
    'canceled after a whole year',
    [`${al},${a},1/1/2026,Inactive,12/31/2026`, `${al},${a},1/1/2027,Cancelled`],
    [[a, 'canceled']],
  ],
  [
    'held by the spouse',
    [`${current},,,,2/2/1988`, `Bea Ash,2/2/1988,77004,50000,${b},1/1/2027,Active,,,,6/1/1986`],
    [[a, b]],
  ],
  [
    'that of a namesake elsewhere',
    [current, `Al Ash,6/1/1986,75204,30000,${b},1/1/2027,Active`],
    [
      [a, undefined],
      ['', b],
    ],
  ],
  [
    'that of a twin',
    [current, `Ed Ash,6/1/1986,77004,30000,${b},1/1/2027,Active`],
    [
      [a, undefined],
      ['', b],
    ],
  ],
])('a client list is read correctly with a new policy that is %s', async (_, rows, clients) => {
  expect(summarize(await read(header, ...rows))).toEqual(clients);
});

test('a new policy with an unknown status does not count, and gets a remark', async () => {
  const { clients } = await read(header, current, `${al},${b},1/1/2027,Quoted`);
  expect(clients).toMatchObject([{ remarks: [expect.stringContaining('Status is "Quoted"')] }]);
  expect(clients[0].newPolicy).toBeUndefined();
});

test('a stranger who was born on the same day as a spouse does not enroll the household', async () => {
  const { clients } = await read(
    'Client,DOB,ZIP,Income,Plan,Plan Year,Phone,Spouse DOB',
    `${al},${a},2026,713-555-0101,2/2/1988`,
    `Jo Ash,2/2/1988,77004,30000,${b},2027,713-555-0199,`,
  );
  expect(clients.map(({ newPolicy }) => newPolicy?.planId)).toEqual([undefined, b]);
});

test('of two namesakes in one place, the one with the same phone has enrolled', async () => {
  const { clients } = await read(
    'Client,DOB,ZIP,Income,Plan,Plan Year,Phone',
    `${al},${a},2026,713-555-0101`,
    `Al Ash,6/1/1986,77004,30000,${a},2026,713-555-0199`,
    `Al Ash,6/1/1986,77004,30000,${b},2027,713-555-0199`,
  );
  expect(clients.map(({ newPolicy }) => newPolicy?.planId)).toEqual([undefined, b]);
});

test('with a row for each person, whoever is not on the new policy is counted', async () => {
  const toRows = (plan, year) => [`7,${al},${plan},${year},Self`, `7,Cy Ash,6/1/2017,,,,,Child`];
  const { clients } = await read(
    'Family ID,Client,DOB,ZIP,Income,Plan,Plan Year,Relationship',
    ...toRows(a, 2026),
    '7,Bea Ash,2/2/1988,,,,,Spouse',
    ...toRows(b, 2027),
  );
  expect(clients).toMatchObject([{ members: { length: 3 }, newPolicy: { planId: b, missingPeople: 1 } }]);
});

test('a spouse who has enrolled in another plan still shares the credit', async () => {
  const { clients } = await read(
    'Family ID,Client,DOB,ZIP,Income,Plan,Plan Year',
    `7,${al},${a},2026`,
    `7,Bea Ash,2/2/1988,77004,50000,${b},2027`,
  );
  expect(clients[0].newPolicy).toBeUndefined();
  expect(clients[0].household.people[1]).toEqual({ age: 38, needsCoverage: false, hasOtherPlan: true });
});

test.each([
  [
    'Active,Gold Saver,$46',
    { isCanceled: false, isAutomatic: false, planId: 'Gold Saver', netPremium: 46 },
    0,
  ],
  ['Passive,Gold Saver,$46', undefined, 1],
  ['Active,,', undefined, 0],
])('reads the renewal cells %s in the row of the current policy', async (cells, newPolicy, remarks) => {
  const { clients } = await read(
    'Client,DOB,ZIP,Income,Plan,Renewal enrollment type,Renewal plan,Renewal premium amount',
    `${al},${a},${cells}`,
  );
  expect([clients[0].newPolicy, clients[0].remarks.length]).toEqual([newPolicy, remarks]);
});

test('a column of next year’s plans enrolls nobody, and its note says what would', async () => {
  const lines = ['Client,DOB,ZIP,Income,Plan,2027 Plan,Renewal enrollment type', `${al},${a},${b},Active`];
  const book = await read(...lines);
  expect(summarize(book)).toEqual([[a, undefined]]);
  expect(book.notes).toEqual([expect.stringContaining('"2027 Plan" is not used')]);
  const given = [{ header: '2027 Plan', meaning: 'renewal plan' }];
  expect(summarize(await readBook(new File([lines.join('\n')], 'b.csv'), 2027, { given }))).toEqual([[a, b]]);
});

test('the agency’s phone number gives nobody a stranger’s policy, but a client’s own outlasts a new name', async () => {
  const { clients } = await read(
    'Client,Age,ZIP,Income,Plan,Plan Year,Phone',
    `Al Ash,40,77004,30000,${a},2026,713-555-0100`,
    `Al Birch,40,77004,31000,${a},2026,713-555-0100`,
    `Di Cedar,50,77004,32000,${a},2026,713-555-0199`,
    `Al Birch,40,77004,31000,${b},2027,713-555-0100`,
    `Di Elm,50,77004,32000,${b},2027,713-555-0199`,
  );
  expect(clients.map(({ newPolicy }) => newPolicy?.planId)).toEqual([undefined, b, b]);
});

test.each([
  ['PendingEffectuation', 46, true],
  ['Unpaid binder', '', true],
  ['Active - binder due', 46, true],
  ['PendingEffectuation', 0, undefined],
  ['Effectuated', 46, undefined],
])('a new policy that is %s at a premium of %j: unpaid is %p', async (status, premium, isUnpaid) => {
  const { clients } = await read(header, current, `${al},${b},1/1/2027,${status},,,${premium}`);
  expect(clients[0].newPolicy.isUnpaid).toBe(isUnpaid);
});

test.each([
  ['Renewal Type', '', 'Passive', true],
  ['Renewal Type', '', 'Active', false],
  ['Renewal Type', 'Active', '', undefined],
  ['On Exchange', 'No', 'Yes', false],
])('%s of %j and then %j: an automatic renewal is %p', async (column, before, after, isAutomatic) => {
  const { clients } = await read(
    `Client,DOB,ZIP,Income,Plan,Plan Year,${column}`,
    `${al},${a},2026,${before}`,
    `${al},${a},2027,${after}`,
  );
  expect(clients[0].newPolicy.isAutomatic).toBe(isAutomatic);
});

test('a former client, whose plan is canceled in both years, is left out and listed', async () => {
  const book = await read(header, `${al},${a},1/1/2026,Cancelled`, `${al},${a},1/1/2027,Cancelled`);
  expect([book.clients, book.leftOut.map(({ row }) => row)]).toEqual([[], [2, 3]]);
});

test('a new policy is not matched by a name and ZIP code that many clients share', async () => {
  const toRow = (id, age, plan, year) => `${id},Al Ash,${age},77004,${30_000 + id},${plan},${year}`;
  const crowd = Array.from({ length: 21 }, (_, at) => toRow(at + 1, 30 + at, a, 2026));
  const { clients } = await read(
    'Family ID,Client,Age,ZIP,Income,Plan,Plan Year',
    ...crowd,
    toRow(2, 31, b, 2027),
  );
  expect(clients.filter(({ newPolicy }) => newPolicy).map(({ id }) => id)).toEqual(['2']);
});
