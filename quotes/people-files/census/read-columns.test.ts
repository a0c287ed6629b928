import { describe, expect, test } from 'bun:test';
import { addSaved } from '../../../files/columns/corrections.ts';
import { listMeanings, readMeaning, toLabel } from './columns.ts';
import { readCensus } from './read-census.ts';

const read = (text, kind = 'small-group', corrections = {}) =>
  readCensus(new File([text.replaceAll(/\n +/g, '\n'), '\n'], 'c.csv'), kind, '2027-01-01', corrections);

/** Each family as `40 38s 5d`, an ICHRA's income, or why the employee is left out. */
async function summarize(...given) {
  const { employees, problems } = await read(...given);
  const suffixes = { self: '', spouse: 's', dependent: 'd' };
  const families = employees.map(
    ({ facts, leftOut }) =>
      leftOut ?? facts.income ?? facts.people.map((each) => each.age + suffixes[each.relationship]).join(' '),
  );
  return [families.join(', '), ...problems].join(' | ');
}

const ask = (...given) =>
  read(...given).then(
    () => [],
    ({ review }) =>
      review.columns.flatMap(({ header, question }) => (question ? `${header}=${question.suggestion}` : [])),
  );

/** Three employees with one more column. */
const withColumn = (header, ...cells) =>
  [
    `Name,Age,ZIP,Salary,${header}`,
    ...cells.map((cell, at) => `P${'abcd'[at]},${30 + at},77004,50000,${cell}`),
  ].join('\n');

test.each([
  [
    'a status of the position',
    'Name,Age,Position Status\nA,40,Active\nB,50,T - Terminated\nC,30,Leave',
    '40, Not eligible, 30',
  ],
  [
    'two statuses',
    'Age,Status,Employment Status\n40,Active,Full-Time\n50,Inactive,Full-Time\n30,Active,Contractor',
    '40, Not eligible, Not eligible',
  ],
  [
    'tiers called a status',
    'Family Status,EE Age,Spouse Age,Dep 2 Age\nEE,40,38,\nECN,30,31,5\nDEC,50,,',
    '40, 30 5d, Waived',
  ],
  ['tiers under Status', 'Status,Age,Spouse Age\nEE,40,38\nES,30,31', '40, 30 31s'],
  [
    'an election and a tier',
    'Age,Spouse Age,Enrollment Status,Coverage Tier\n40,38,Enrolled,EE\n30,,Waived,EE',
    '40, Waived',
  ],
  ['a spouse who waives', 'Age,Spouse Age,Spouse Enrolled\n40,38,N\n30,31,Y', '40, 30 31s'],
  ['an emergency contact', 'Name,Age,Emergency Contact Relationship\nA,40,\nB,50,Spouse', '40, 50'],
  ['a contact in brackets', 'Name,Age,Relationship (emergency contact)\nA,40,\nB,50,Spouse', '40, 50'],
  ['a child far from the parent', 'EID,Rel,Age\n11,EE,40\n13,C,5\n12,EE,50\n13,EE,30', '40, 50, 30 5d'],
  [
    'IDs for people and for families',
    'Employee ID,Family ID,Rel,Age\n1,A,EE,40\n2,B,EE,30\n3,A,W,38',
    '40 38s, 30',
  ],
  ["a sponsor's ID", 'ID,Sponsor ID,Rel,Age\n1,,EE,40\n2,,EE,30\n3,1,Child-Adopted,5', '40 5d, 30'],
  [
    'a rehire',
    'Age,Hire Date,Term Date,Rehire Date\n40,1/5/15,6/30/20,2/13/23\n50,1/5/15,6/30/24,2/13/23',
    '40, Not eligible',
  ],
  ['a new hire date', 'Age,Hire Date,Term Date\n40,1/5/22,6/30/20\n50,1/5/95,6/30/99', '40, Not eligible'],
  [
    'dates that mean none',
    'Age,Termination Date\n40,00/00/0000\n41,0000-00-00\n42,NULL\n43,1/1/1900\n44,12/31/9999',
    '40, 41, 42, 43, 44',
  ],
  [
    'a row of hints',
    'last_name,relationship,dob\nLast Name,"Relationship (EE, Spouse)",Date of Birth (MM/DD/YYYY)\nA,EE,1/1/87',
    '40',
  ],
  [
    'instructions',
    'Name,Relationship,DOB\nEnter the full name,Employee or dependent,Enter a date\nA,EE,1/1/87',
    '40',
  ],
  ['a row of units', 'Name,Age,Salary\n,-,$\nA,40,50000', '40'],
  ['a lone format', 'Name,Relationship,DOB\n,,(mm/dd/yyyy)\nA,EE,1/1/87', '40'],
  ['a row of requirements', 'Name,Relationship,DOB\nRequired,Optional,Required\nA,EE,1/1/87', '40'],
  [
    'a family in a row',
    'Name,DOB,Dep1 Relationship,Dep1 DOB,Dep2 Relationship,Dep2 DOB\nA,1/1/87,H,1/1/89,Child-Step,1/1/22',
    '40 38s 5d',
  ],
  [
    'headings above the header',
    'Employee,,Spouse,,Child 1,\nName,DOB,Name,DOB,Name,DOB\nA,1/1/87,B,1/1/89,C,1/1/22',
    '40 38s 5d',
  ],
])('reads a census with %s', async (_, text, expected) => {
  expect(await summarize(text)).toBe(expected);
});

test.each([
  ['Title', 'Owner', 'Partner', 'Partner'],
  ['Role', 'Owner', 'Partner', 'Clerk'],
  ['Job Title', 'Terminal Operator', 'Child Care Aide', 'Contract Manager'],
  ['Home Department Code', '100', '100', '200'],
  ['Team', 'Sales', 'Sales', 'IT'],
  ['Group', 'Sales', 'Sales', 'IT'],
  ['Work Email', 'a@example.com', 'temp@example.com', 'c@example.com'],
  ['Contact', 'a@example.com', 'temp@example.com', 'left.c@example.com'],
  ['Gender', 'F', 'F', 'F'],
  ['M/F', 'F', 'M', 'F'],
  ['Marital Status', 'S', 'M', 'Separated'],
  ['Ethnicity', 'Declined to state', 'Asian', 'White'],
  ['Reports To ID', '7', '7', '9'],
  ['Shift', '1', '2', '1'],
  ['Marriage Date', '6/1/2012', '', ''],
  ['Start Date', '1/5/2015', '3/1/2020', '3/1/2020'],
  ['Hours per Week', '40', '40', '32'],
  ['SSN', '001-01-0001', '001-01-0002', '001-01-0003'],
  ['Worker Category', 'Full-Time', 'Part-Time', ''],
  ['FLSA', 'Exempt', 'Non-exempt', 'Exempt'],
  ['Visa Ends', '1/5/2029', '', '3/1/2028'],
  ['Veteran Status', 'No', 'Yes', 'No'],
  ['Shift', 'D', 'N', 'N'],
  ['Medical Plan', 'PPO 2000', 'HDHP with HSA', 'HSA'],
  ['HSA Election', 'Enrolled', 'Waived', 'Enrolled'],
  ['Remote?', 'Y', 'N', 'N'],
  ['Union Member', 'X', '', ''],
  ['Direct Deposit', 'Y', 'Y', 'N'],
  ['Eligible for Rehire', 'Yes', 'No', 'Yes'],
  ['Fire Warden', 'No', 'No', 'No'],
  ['401(k) Election', 'Enrolled', 'Waived', 'Enrolled'],
  ['Dental Tier', 'EE', 'FAM', 'Waived'],
  ['Life Insurance Amount', '$50,000', '$25,000', ''],
  ['Medical Plan', 'PPO 2000', 'Gold 2000', 'HMO'],
  ['DLExpirationDate', '3/2/2029', '7/19/2026', ''],
  ['Orientation', '3/2/2020', '7/19/2021', '7/19/2021'],
  ['Last Review Date', '3/2/2026', '', '7/19/2026'],
  ['SOC Code', '11-1021', '53-3033', '53-3033'],
  ['Payroll Provider ID', 'P1098', 'P1099', 'P1100'],
  ['Overtime Rate', '30.00', '', '27.00'],
  ['PTO Balance', '12.50', '0.00', '80.00'],
  ['Last 4 SSN', '1234', '1234', '7777'],
  ['Number of Children', '0', '0', '0'],
  ['Employee Type', 'Hourly', 'Salary', 'Salary'],
  ['Notes', 'Prefers mornings', '', 'Moved in May'],
  ['Plan Year', '2027', '2027', '2027'],
  ['Monthly Fee', '412.50', '88.00', '0.00'],
  ['Plan Name', 'Bronze Classic', 'Gold', 'Silver + Vision + Adult Dental'],
])('the harmless census column %s raises no question', async (...column) => {
  expect([await ask(withColumn(...column)), await ask(withColumn(...column), 'ichra')]).toEqual([[], []]);
});

test.each([
  ['With Company', 'Y', 'N', 'Y'],
  ['Has Other Insurance', '', 'X', ''],
  ['Off Payroll', '', '6/30/2026', ''],
  ['Specialty', 'Dental', 'Vision', 'Ortho'],
  ['Notes', 'Left a message', '', ''],
  ['Notes', 'Wants dental', '', ''],
])('the column %s with %j only gets a remark', async (header, ...cells) => {
  const { notes } = await read(withColumn(header, ...cells));
  expect(notes).toEqual([expect.stringContaining(`The column "${header}" is not used, but may hold`)]);
});

test.each([
  ['status', 'Stat', 'A', 'T', 'A'],
  [undefined, 'Job Status', '1', '3', '1'],
  [undefined, 'Department', 'Sales', 'Terminated', 'IT'],
  ['status', 'Job Type', 'Full-time', 'Contractor', 'Full-time'],
  [undefined, 'Standing', 'Active', 'Gone', 'Away'],
  [undefined, 'Pay Type', 'Salary', 'Contractor', 'Salary'],
  ['end date', 'Job Stop Date', '', '2026-03-01', ''],
  ['coverage', 'Med', 'EE', 'W', 'EE'],
  [undefined, 'Carrier', 'Heron', 'Waived', 'Heron'],
  ['relationship', 'Code', '18', '01', '19'],
  [undefined, 'Member ID', '101-01', '101-02', '102-01'],
  [undefined, 'Notes', '', 'Last day is 11/30', ''],
  [undefined, 'Comments', '', 'waiving - on wifes plan', ''],
  ['coverage', 'Medical', 'Y', 'N', 'Y'],
  [undefined, 'Medical Plan', 'Gold PPO', '', 'Gold PPO'],
  ['coverage', 'Option', 'EE', 'ES', 'FAM'],
  ['tobacco', 'Vapes?', 'TRUE', 'FALSE', 'FALSE'],
  ['end date', 'Last Day Worked', '', '11/30/2026', ''],
  ['end date', 'Position End Date', '', '46000', ''],
  ['spouse date of birth', 'Wife', '', '3/4/1990', ''],
  [undefined, 'Who', '', 'Spouse', ''],
  [undefined, 'Tier', 'Employee', 'Spouse', 'Employee'],
  [undefined, 'Cert', '7001', '7001', '7002'],
  [undefined, 'SSN', '001-01-0001', '001-01-0001', '001-01-0003'],
  [undefined, '# of Children', '0', '3', '0'],
  [undefined, 'Current Age', '1', '2', '3'],
])('suggests %s as the meaning of %s', async (meaning, header, ...cells) => {
  expect(await ask(withColumn(header, ...cells))).toEqual([`${header}=${meaning}`]);
});

test.each([
  ['Name,Rel,Age,Cert\nA,EE,40,7\nB,EE,30,8\nC,CH,5,7', 'Cert=family ID'],
  ['ID,Rel,Age,Belongs To\n11,EE,40,\n12,EE,30,\n13,CH,5,11', 'Belongs To=family ID'],
  ['Name,Age,Emergency Contact,Relationship\nA,40,,\nB,50,Z,Spouse', 'Relationship=undefined'],
  [
    'First,Last,Rel,Age,Employee\nA,Ash,EE,40,"Ash, A"\nC,Cox,EE,30,"Cox, C"\nB,Bay,CH,5,"Ash, A"',
    'Employee=family ID',
  ],
  ['Name,Rel,Age,Position ID\nA,EE,40,X11\nC,EE,30,X12\nB,CH,5,X11', 'Position ID=family ID'],
  ['Employee ID,Age,Relationship\n1,40,\n2,50,Spouse', 'Relationship=undefined'],
  ['Employee ID,Age\n101-01,40\n101-02,18', 'Employee ID=undefined'],
  ['Name,Age,\nA,40,\nB,50,terminated', 'column C=undefined'],
  ['Name,DOB,DOB\nA,1/1/80,1/1/82', 'DOB, column C=undefined'],
])('asks for the meaning of a column in the census %j', async (text, question) => {
  expect(await ask(text)).toEqual([question]);
});

test.each([
  ['Name,Age\nA,40\nTerminated:\nB,50', 'row 3: "Terminated:" may apply to the rows below'],
  ['Name,Age\nA,40\nDental only\nB,50', 'row 3: "Dental only" may apply to the rows below'],
  ['Name,Rel,DOB\nAl,Employee,need DOB\nBo,EE,1/1/80', 'row 2, DOB: "need DOB"'],
  ['Name,Rel,DOB\nAl,Employee,MM/DD/YYYY\nBo,EE,1/1/80', 'row 2, DOB: "MM/DD/YYYY"'],
  ['Rel,Age,Dependent Age\nEE,40,5\nEE,30,', 'row 2, Rel: "EE" does not fit the dependent'],
  ['Age,Enrolled\n40,X\n50,', 'row 3, Enrolled: is empty, which may mean no'],
  ['Age,Tier,Coverage\n40,EE,EE\n50,EE,ES', 'row 3, Coverage: "ES" is another tier'],
])('reports what is unclear in the census %j', async (text, message) => {
  expect(await summarize(text).catch((error) => error.message)).toContain(message);
});

describe('pay', () => {
  const readPay = (header, cells) =>
    summarize(`Age,ZIP,${header}\n40,77004,${cells}`, 'ichra').catch((error) => error.message);

  test('a total is not an employee with two kinds of pay', async () => {
    const text =
      'Name,Age,ZIP,Pay Type,Hourly Rate,Annual Salary\nA,40,77004,Hourly,20,41600\nTotal,,,,20,41600';
    expect(await summarize(text, 'ichra')).toBe('31200');
  });

  test('of an hourly employee without a rate is noted', async () => {
    const { notes } = await read('Age,ZIP,Pay Type,Annual Wages\n40,77004,Hourly,41600', 'ichra');
    expect(notes).toEqual([expect.stringContaining('has no hourly rate')]);
  });

  test.each([
    ['Pay rate,Pay per', '15000.00,Quarter', '60000'],
    ['Salary', '62400.00 USD', '62400'],
    ['Biweekly Salary', '2000', '52000'],
    ['Annual Salary,Regular Pay Rate Description,Regular Pay Rate Amount', '41600,Hourly,20', '31200'],
    ['Annual Salary,Regular Pay Rate Description,Regular Pay Rate Amount', '52000,Salary,2000', '52000'],
    ['Pay Rate,Pay Frequency', '20,Biweekly', '31200'],
  ])('%s of %s is %s a year', async (header, cells, income) => {
    expect(await readPay(header, cells)).toBe(income);
  });

  test.each([
    ['Pay rate,Pay per', '95.00,Day', 'Pay per: "Day" does not say'],
    ['Pay rate,Pay Frequency', '95.00,Daily', 'Pay Frequency: "Daily" does not say'],
    ['Pay rate,Pay Frequency', '95.00,Weekly', 'Pay rate: "95.00" could be'],
    ['Pay rate,Pay Frequency', '15000,Quarterly', 'Pay rate: "15000" could be'],
    ['Daily Rate', '95', 'Daily Rate: "95" may be in another unit'],
    ['Pay rate', '95/day', 'Pay rate: "95/day"'],
    ['Pay rate,Basis', '95,Day', 'The column "Basis" is not understood'],
    ['Salary,Comp Rate', '41600,20.00', 'The column "Comp Rate" is not understood'],
    ['Rate,Rate Code', '95,D', 'The column "Rate Code" is not understood'],
    ['Hourly Rate,Pay per', '95,Day', 'Hourly Rate: "95" could be'],
    ['Salary,Currency', '41600,CAD', 'The column "Currency" is not understood'],
  ])('in the columns %s with %s is reported as unclear', async (header, cells, message) => {
    expect(await readPay(header, cells)).toContain(message);
  });
});

describe('a correction', () => {
  const text = 'Name,Age,Medical,Status\nA,40,Y,Furloughed\nB,50,N,Active';
  const given = [
    { header: 'medical', meaning: 'coverage' },
    { header: 'Status', value: 'furloughed', meaning: 'Active' },
  ];

  test('gives a column or a value its meaning, or ignores a column', async () => {
    expect(await summarize(text, 'small-group', { given })).toBe('40, Waived');
    const ignored = ['Medical', 'Status'].map((header) => ({ header, meaning: 'ignore' }));
    expect(await summarize(text, 'small-group', { given: ignored })).toBe('40, 50');
  });

  test('states a unit', async () => {
    const given = [{ header: 'Comp (x)', meaning: 'weekly pay' }];
    expect(await summarize('Age,ZIP,Comp (x)\n40,77004,900', 'ichra', { given })).toBe('46800');
  });

  test('is saved for files with the same headers, in any order', async () => {
    const saved = addSaved([], (await read(text, 'small-group', { given })).review);
    expect(
      await summarize('Age,Name,Status,Medical\n30,C,Active,N\n31,D,Furloughed,Y', 'small-group', { saved }),
    ).toBe('Waived, 31');
    expect(await ask('Name,Age,Medical\nA,40,N', 'small-group', { saved })).toEqual(['Medical=coverage']);
  });

  test.each([
    [{ header: 'Dental', meaning: 'ignore' }, 'has no column "Dental"'],
    [{ header: 'Medical', meaning: 'constructor' }, '"constructor" is not a known meaning'],
  ])('%j is refused', async (correction, message) => {
    await expect(read(text, 'small-group', { given: [correction] })).rejects.toThrow(message);
  });

  test('can be any meaning that is on offer', () => {
    const labels = ['small-group', 'ichra', 'book'].flatMap(listMeanings);
    expect(labels.map((label) => toLabel(readMeaning(label)))).toEqual(labels);
  });
});

test('the review shows each reading and who is left out, but no Social Security number', async () => {
  const { review, leftOut } = await read(
    'Name,Type,Age,Status,SSN\nA,EE,40,Active,001-01-0001\nB,SP,38,W,001-01-0002\nC,EE,50,Retired,001-01-0003',
  );
  expect(review.columns.map(({ meaning, source }) => `${meaning} ${source}`)).toEqual([
    'name header',
    'relationship values',
    'age header',
    'status header',
    'undefined header',
  ]);
  expect(review.columns[3].values.map(({ readAs }) => readAs)).toEqual(['Waived', 'Active', 'Not eligible']);
  expect(JSON.stringify(review)).not.toContain('001-01');
  expect(leftOut).toEqual([
    { row: 3, name: 'B', reason: 'a spouse who waives' },
    { row: 4, name: 'C', reason: 'not eligible, because Status is "Retired"' },
  ]);
});

test('reads a file that Excel saved in Windows-1252 only if that encoding is named', async () => {
  const file = new File([Buffer.from('Name,Age,Title\nJos\xe9,40,Partner\n', 'latin1')], 'c.csv');
  const read = (encoding?: string) => readCensus(file, 'small-group', '2027-01-01', { encoding });
  await expect(read()).rejects.toThrow('Line 2 of c.csv is not in UTF-8.');
  const { employees, review } = await read('windows-1252');
  expect(employees[0].name).toBe('José');
  expect(review.corrections).toEqual([]);
});

test.each([
  ['Initial Election', ['Enrolled', 'Waived', 'Enrolled']],
  ['Broker Notes', ['', 'Terminated', '']],
])(
  'the column %s raises a question about its values although its header looks harmless',
  async (header, cells) => {
    expect(await ask(withColumn(header, ...cells))).toEqual([expect.stringContaining(header)]);
  },
);

test('a column of beneficiaries that includes the employee holds relationships', async () => {
  expect(await summarize(withColumn('Beneficiary Type', 'Employee', 'Spouse', 'Child'))).toBe('30 31s 32d');
});

test("Spouse Income is not suggested as the employee's income", async () => {
  expect(await ask(withColumn('Spouse Income', 1000, 2000, 3000), 'ichra')).toEqual([
    'Spouse Income=undefined',
  ]);
});

test('a status or relationship after a name is reported, but a surname is not', async () => {
  const read = await summarize('Name,Age\nAna Smith-Child,40\nBen - TERMINATED,50\nCy (spouse),30');
  expect(read).toMatch(/^40\b.*has a status.*has a relationship/);
});

test('someone who is hired after the effective date is left out', async () => {
  expect(await summarize('Age,Hire Date\n40,1/1/2027\n50,3/15/2027\n30,soon')).toBe('40, Not eligible, 30');
});

test('the meaning "start date" is a hire date', async () => {
  const given = [{ header: 'Back', meaning: 'start date' }];
  expect(await summarize('Age,Term Date,Back\n40,1/1/2020,1/1/2022', 'small-group', { given })).toBe('40');
});
