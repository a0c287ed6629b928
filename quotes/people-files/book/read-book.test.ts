import { expect, test } from 'bun:test';
import { readBook } from './read-book.ts';

const plan = '12345TX0010001';
const read = (lines) =>
  readBook(new File([[...lines, ''].join('\n').replaceAll('PLAN', plan)], 'b.csv'), 2027);
const summarize = async (lines) =>
  (await read(lines)).clients.map(({ name, household, problems }) =>
    household ? `${name} ${household.income} ${household.people.map(({ age }) => age)}` : problems[0],
  );

test.each([
  [
    'a list of ages',
    ['Client,ZIP code,Income,Ages,Current plan', 'Al,77004,38000,"34, 8",PLAN', 'Bo,77009,0,62,PLAN'],
  ],
  [
    'a list of dates',
    [
      'Client Name,Zip,MAGI,DOBs,HIOS ID',
      'Al,77004,38k,"March 5, 1992; 1/2/2018",PLAN',
      'Bo,77009,$0,1/1/65,PLAN',
    ],
  ],
  [
    'columns for dependents',
    [
      'Name,Zip,Income,Age,Child 1 Age,Plan,2026 Plan ID',
      'Al,77004,38000,34,8,Silver 1,PLAN',
      'Bo,77009,0,62,,Gold,PLAN',
    ],
  ],
  [
    'rows with the same name',
    ['Client,Zip,Income,Age,Plan', 'Al,77004,38000,34,PLAN', 'Bo,77009,0,62,PLAN', 'Al,77004,38000,8,PLAN'],
  ],
  [
    'rows without a name',
    ['Client,Zip,Income,Age,Plan', 'Al,77004,38000,34,PLAN', ',,,8,', 'Bo,77009,0,62,PLAN'],
  ],
  [
    'a household ID',
    [
      'Household ID,Name,Zip,Income,Age,Plan',
      '7,Al,77004,38000,34,PLAN',
      '8,Bo,77009,0,62,PLAN',
      '7,Cy,,,8,',
    ],
  ],
  [
    'relationships',
    [
      'Name,Relationship,Zip,Income,Age,Plan',
      'Al,Self,77004,38000,34,PLAN',
      'Cy,Son,,,8,',
      'Bo,Self,77009,0,62,PLAN',
    ],
  ],
  [
    "relationships and the client's name",
    [
      'Client,Relationship,Zip,Income,Age,Plan',
      'Al,Self,77004,38000,34,PLAN',
      'Bo,Self,77009,0,62,PLAN',
      'Al,Son,,,8,',
    ],
  ],
  [
    'a unit of income',
    [
      'Client,Zip,Income,Income Frequency,Ages,Plan',
      'Al,77004,9500,Quarterly,34/8,PLAN',
      'Bo,77009,0,,62.0,PLAN',
    ],
  ],
  [
    'a client who has left',
    [
      'Client,Zip,Income,Ages,Plan,Status',
      'Al,77004,38000,34 & 8,PLAN,Active',
      'Di,,,,,Cancelled',
      'Bo,77009,0,62,PLAN,',
    ],
  ],
  [
    'plans that end with the year',
    [
      'Client,Zip,Income,Ages,Plan,Term Date',
      'Al,77004,38000,34 8,PLAN,12/31/2026',
      'Di,77004,1,1,PLAN,6/30/2026',
      'Bo,77009,0,62,PLAN,',
    ],
  ],
  [
    "dependents' ages",
    ['Client,Zip,Income,Age,Dependent Ages,Plan', 'Al,77004,38000,34,8,PLAN', 'Bo,77009,0,62,,PLAN'],
  ],
])('reads households from %s', async (_, lines) => {
  expect(await summarize(lines)).toEqual(['Al 38000 34,8', 'Bo 0 62']);
});

const header = 'Client,ZIP,Income,Ages,Current plan,Tobacco';

test.each([
  ['Al,77004,38000,34.8,PLAN', 'Ages: "34.8" could be one age or two'],
  ['Al,77004,38000,3/14/84,PLAN', 'Ages: "3/14/84"'],
  ['Al,77004,38000,"34, 6 months",PLAN', 'Ages: "34, 6 months"'],
  ['Al,77004,38000,348,PLAN', 'Ages: "348" makes this person 348 years old'],
  ['Al,77004,38,34,PLAN', 'Income: "38" is not a yearly income'],
  ['Al,77004,20/hr,34,PLAN', 'Income: "20/hr" is not a yearly income'],
  ['Al,,38000,34,PLAN', 'ZIP: is empty'],
  ['Al,,,34,', 'ZIP: is empty'],
  ['Al,77004,38000,34,', 'Current plan: is empty'],
  ['Al,77004,38000,34 33,PLAN,Y', 'Tobacco: "Y" does not say who'],
  ['Al,77004,38000,34,PLAN\nAl,77004,12000,8,PLAN', 'Income: "38000" contradicts "12000" in row 4'],
])('the invalid client row %j fails without affecting other rows', async (line, problem) => {
  const found = await summarize([header, 'Bo,77009,50000,62 60,PLAN', line]);
  expect(found).toEqual(['Bo 50000 62,60', expect.stringContaining(`b.csv row 3, ${problem}`)]);
});

test('keeps clients of one name apart, and asks about people who may be one household', async () => {
  expect(await summarize([header, 'Al,77004,38000,34,PLAN', 'Al,75201,50000,60,PLAN'])).toEqual([
    'Al 38000 34',
    'Al 50000 60',
  ]);
  const doubt = expect.stringContaining('may be in one household');
  for (const line of ['Cy Ash,77004,38000,33,PLAN', 'Cy,77004,38000,8,PLAN', 'Cy,,,8,'])
    expect(await summarize([header, 'Al Ash,77004,38000,34,PLAN', line])).toEqual([doubt, doubt]);
});

test('reads who is covered, the size of the household, and a plan ID in any spelling', async () => {
  const { clients } = await read([
    'Client,Relationship,County,Income,Previous income,Household size,Age,Applying,Plan',
    `Al,Self,"Harris, TX",38000,36000,3,34,Yes,Silver (${plan.toLowerCase()}06)`,
    'Al,Spouse,,,,,35,No,',
  ]);
  const people = [
    { age: 34, relationship: 'self' },
    { age: 35, relationship: 'spouse', needsCoverage: false },
  ];
  const household = { county: '48201', income: 38000, previousIncome: 36000, householdSize: 3, people };
  expect(clients).toMatchObject([{ planId: `${plan}-06`, household }]);
});

test.each([
  [[header, 'Al,77004,3200,34,PLAN'], 'most amounts in "Income" are low for a year'],
  [['Client,ZIP,Ages,Plan', 'Al,77004,34,PLAN'], 'needs a header row with "Household income"'],
  [[`${header},Dependents`, 'Al,77004,38000,34,PLAN,,2'], 'The column "Dependents" is not understood'],
  [
    [`${header},Spouse Income`, 'Al,77004,38000,34,PLAN,,9000'],
    'The column "Spouse Income" is not understood',
  ],
  [['Client,ZIP,Income,Plan,Ages (2026)', 'Al,77004,38000,PLAN,34'], 'may hold the ages of 2026'],
  [[`${header},Applicants`, 'Al,77004,38000,34,PLAN,,2'], 'The column "Applicants" is not understood'],
])('the client list %j is refused as a whole', async (lines, message) => {
  await expect(read(lines)).rejects.toThrow(message);
});

test('a row that is split at a comma fails alone, and one that is listed twice counts once', async () => {
  const line = 'Bo,77009,50000,PLAN,"62,60"';
  expect(await summarize(['Client,ZIP,Income,Plan,Ages', 'Al,77004,38000,PLAN,34,8,5', line, line])).toEqual([
    expect.stringContaining('row 2 has more cells than the header'),
    'Bo 50000 62,60',
  ]);
});

test('keeps names, dates of birth and phone numbers outside the household, and no Social Security number', async () => {
  const { clients } = await read([
    'Client ID,Name,Home Phone,Cell,Language,ZIP,Income,DOB,Plan,Spouse Name,Spouse DOB,Child 1 Age,Notes',
    'C7,"Ash, Al",,555-0100,Español,77004,38000,3/5/1992,PLAN,Bea Ash,1/2/90,8,Bea: 987654321',
    '123456789,,,,Klingon,77009,50000,1/1/1965,PLAN,,,',
  ]);
  const members = [
    { name: 'Al', birthDate: '1992-03-05' },
    { name: 'Bea', birthDate: '1990-01-02' },
    { name: '' },
  ];
  expect(clients).toMatchObject([
    { id: 'C7', phone: '555-0100', language: 'es', members, notes: 'Bea: ***-**-****' },
    { id: '', name: '', phone: '', language: '' },
  ]);
  expect(JSON.stringify(clients[0].household)).not.toMatch(/Al|1992|555/);
});
