import { expect, test } from 'bun:test';
import { findQuery, toClient } from './household.ts';
import { empty, firstVersion, firstVersionQuery, importRows, now, plan } from './list.fixture.ts';
import { maxCopyBytes, parseList, readCopy, writeList } from './list.ts';

const { list } = await importRows(empty, [`Pat Peña,3/4/1970,713-555-0100,77004,38000,${plan}`]);
const copy = writeList(list);

test.each(['', '\uFEFF'])(
  'a saved copy of the client list is read whole, with or without a byte order mark (case %#)',
  async (mark) => {
    expect(await readCopy(new Blob([mark, copy]), now)).toEqual(list);
  },
);

test.each([
  ['Client,Age', 'damaged'],
  ['null', 'not a copy'],
  [copy.slice(0, -5), 'damaged'],
  [copy.replace('"version":3', '"version":4'), 'later version'],
  [copy.replace('1970-03-04', '1970-13-04'), 'damaged'],
  [copy.replace('"lastKey":1', '"lastKey":0'), 'damaged'],
  [writeList({ ...list, clients: [...list.clients, ...list.clients] }), 'damaged'],
  [JSON.stringify([...firstVersion, null]), 'damaged'],
  [' '.repeat(maxCopyBytes + 1), 'larger than'],
])('a file that cannot be used is refused with the reason (%#)', async (text, reason) => {
  await expect(readCopy(new Blob([text]), now)).rejects.toThrow(reason);
});

test('only named fields are kept, and no Social Security number in any of them', async () => {
  const { list } = await importRows(
    empty,
    [
      `Al,111-22-3333,al@example.com,40,77004,38000,${plan},SSN 444-55-6666 on file`,
      `Bo,111-22-3334,bo@example.com,777-88-9999,77009,39000,${plan},`,
    ],
    'Client,SSN,Email,Age,ZIP,Income,Current plan,Notes',
  );
  expect(list.clients.map(({ listed }) => [listed.notes, listed.problems.length])).toEqual([
    ['SSN ***-**-**** on file', 0],
    ['', 1],
  ]);
  expect(writeList(list)).not.toMatch(/\d{3}-\d\d-\d{4}|@/);
  expect(writeList(parseList(copy.replace('"key":1', '"key":1,"ssn":"1"'), now))).not.toContain('ssn');
});

test.each(
  [firstVersion, { format: 'planbase-clients', version: 1, clients: firstVersion }].map((each) => [each]),
)('a client of version 1 opens with all parameters, and is quoted with care and drugs (%#)', (stored) => {
  const [client] = parseList(JSON.stringify(stored), now).clients;
  expect(`${findQuery(client, 2027)}`).toBe(firstVersionQuery);
  expect(toClient(client, 2027)).toMatchObject({
    name: 'Lee Former',
    language: 'es',
    planId: `example.com:${plan}-01:2026`,
    household: {
      county: '48201',
      zipCode: '77004',
      income: 61_000,
      previousIncome: 58_000,
      householdSize: 4,
      hasCatastrophicExemption: true,
      people: [
        {
          age: 52,
          usesTobacco: true,
          isTribalMember: true,
          careYear: 'diabetes',
          drugs: [{ rxcui: '617318', fills: 12, price: 70 }],
        },
        {
          age: 50,
          isPregnant: true,
          isCreditEligible: false,
          program: 'none',
          care: [{ service: 'specialist', count: 4, price: 180 }],
        },
        { age: 8, relationship: 'dependent', needsCoverage: false, careYear: 'low' },
      ],
    },
  });
});

test.each([
  ['care=medium&care=medium', [undefined, undefined]],
  ['care=medium&care=diabetes', [undefined, 'diabetes']],
])('the default care of version 1 is not care that was named (%s)', (care, years) => {
  const stored = [{ ...firstVersion[0], query: `zipCode=77004&age=40&age=42&${care}` }];
  const { people } = toClient(parseList(JSON.stringify(stored), now).clients[0], 2027).household;
  expect(people).toEqual([40, 42].map((age, at) => ({ age, careYear: years[at] })));
});

test('the workbook of a list of version 1 opens as an export', async () => {
  const { list } = await importRows(
    empty,
    [
      `1,Lee Former,52,Yes,Yes,77004,48201,45000,41000,3,${plan},2026-12-26,https://example.com/#age=52`,
      '1,Lee Former,50,No,No,,,,,,,,',
    ],
    'Household ID,Client,Age,Covered,Tobacco,ZIP code,County,Yearly income,Previous income,Household size,Current plan,Updated,Link',
  );
  const people = [
    { age: 52, usesTobacco: true },
    { age: 50, needsCoverage: false },
  ];
  expect(list.clients.map((client) => toClient(client, 2027))).toMatchObject([
    {
      name: 'Lee Former',
      planId: plan,
      household: { income: 45_000, previousIncome: 41_000, householdSize: 3, people },
    },
  ]);
});

test('a spouse on another plan still shares the tax credit', async () => {
  const { list } = await importRows(
    empty,
    [`7,Al,40,77004,60000,${plan}`, '7,Bo,38,77004,60000,98102TX0010002'].map(
      (row, at) => `${row},${at ? 'Spouse' : 'Self'}`,
    ),
    'Family ID,Client,Age,ZIP,Income,Current plan,Relationship',
  );
  const { people } = toClient(parseList(writeList(list), now).clients[0], 2027).household;
  expect(people[1]).toEqual({ age: 38, needsCoverage: false, hasOtherPlan: true });
});

test('in the next plan year, everyone is older and the current plan is unknown', () => {
  const [saved] = parseList(JSON.stringify(firstVersion), now).clients;
  const [pat, lee] = [toClient(list.clients[0], 2028), toClient(saved, 2028)];
  expect(pat).toMatchObject({
    planId: '',
    household: { people: [{ age: 57 }] },
    members: [{ birthDate: '1970-03-04' }],
  });
  expect([lee.planId, lee.household.previousIncome]).toEqual(['', undefined]);
  expect(lee.household.people.map(({ age, isPregnant }) => [age, isPregnant])).toEqual([
    [53, undefined],
    [51, undefined],
    [9, undefined],
  ]);
});

test('a household that was saved for dental plans gets no health plan’s proposal', () => {
  const saved = { query: 'zipCode=77004&age=40&kind=dental', savedOn: '2026-11-27' };
  expect(toClient({ key: 1, name: 'Al', saved }, 2027).household).toBeUndefined();
});
