/** Damages the tables of every reader as people do. `PLANBASE_TEST_SEED` chooses the damage. */
import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { readBook } from '../../quotes/people-files/book/read-book.ts';
import { readCensus } from '../../quotes/people-files/census/read-census.ts';
import { writeMarket } from '../../quotes/plan-files/cms/market.fixture.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { checkPlan } from '../../src/routes/generated/validators.js';
import { convertUnchecked } from './convert.fixture.ts';

const seed = Number(process.env['PLANBASE_TEST_SEED'] ?? 1);
const numRuns = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 1_500 : 150;

const toRows = (...lines) => lines.map((line) => line.split('|'));
const quote = (text) => `"${text.replaceAll('"', '""')}"`;
const quoteIfNeeded = (text) => (/[",;\n]/.test(text) ? quote(text) : text);
const toText = (rows, delimiter = ',') => rows.map((cells) => `${cells.join(delimiter)}\n`).join('');

const plans = toRows(
  'plan|planYear|planName|issuer|metalLevel|planType|state|validFrom|deductible|benefit|covered|notes|exclusions|copay',
  'A1|2027|Alder Gold|Alder, Inc.|Gold|PPO|TX|2027-01-01|1,000|Primary care|yes|Needs a referral||$25',
  'A1|2027||||||||Specialist|yes|Covers checkups, shots, and tests.\nVirtual visits are free.|Hair, nails|$60',
  'B2|2027|Birch|||HMO|TX|2027-01-01|2000|Primary care|yes|||$95',
  'B2|2027||||||||Urgent care|yes|See "Limits"||No charge',
);
const plansFile = toText(plans.map((cells) => cells.map(quoteIfNeeded)));
const market = writeMarket([{ number: 1 }, { number: 2 }]);

async function readPlans(files) {
  const { plans: result, said, incomplete } = await convertUnchecked(files);
  // An import refuses rates without a plan, and an invalid plan, such as one with a line break in its name.
  return { result, said: [...said, ...incomplete, ...result.flatMap((plan) => checkPlan(plan))] };
}

/** Returns a result and its messages, without the review: harmless damage changes its raw cells and row numbers. */
function toOutcome({ notes, review: _, ...result }) {
  const problems = [result, ...(result.clients ?? result.employees)].flatMap((each) => each.problems ?? []);
  return { result, said: [...notes.filter((note) => !note.includes('second header')), ...problems] };
}

const readers = {
  plans: { rows: plans, read: (text) => readPlans({ 'plans.csv': text }) },
  rates: {
    rows: toRows(
      'plan|planYear|ratingArea|counties|age 0|age 21|age 40|tobacco 21',
      'A1|2027|1|48201, 48157|300|400||450',
      'A1|2027|2|48113|310||510|',
      'B2|2027|1|48201|320|420|520|',
      'B2|2027|2|48113|330|430|1,030|',
    ),
    read: (text) => readPlans({ 'plans.csv': plansFile, 'rates.csv': text }),
  },
  'CMS benefits': {
    rows: toRows(
      'PlanId|BenefitName|IsCovered|Exclusions|CopayInnTier1|CoinsInnTier1|Explanation',
      '11111TX0010001-01|Specialist Visit|Covered||$20|50%|Call first, please',
      '11111TX0010001-01|Acupuncture|Covered|Hair, nails|$30||',
      '11111TX0010002-01|Specialist Visit|Covered||$40|70%|Once a year.\nTwice for children.',
      '11111TX0010002-01|Acupuncture|Covered||$45|80%|',
    ),
    read: (text) => readPlans({ 'plans.csv': market['plans.csv'], 'benefits.csv': text }),
  },
  census: {
    rows: toRows(
      'Employee ID|Name|Relationship|Date of birth|Notes|Tobacco',
      '1|Lee, Al|Employee|1980-02-03|Call first|no',
      '1|Bo Lee|Spouse|1982-04-05||yes',
      '|Cy Fox|Employee|1990-06-07|Moved.\nNew desk, new phone|',
      '|Di Orr|Employee|1975-08-09||no',
    ),
    read: (text) => readCensus(new File([text], 'a.csv'), 'small-group', '2027-01-01').then(toOutcome),
  },
  book: {
    rows: toRows(
      'Name|Age|ZIP code|Notes|Household income|Current plan|Email',
      'Lee, Al|40|77004|Call first|45,000|11111TX0010001|al@example.com',
      'Bo Ray|52|77002||38000|11111TX0010002|',
      'Cy Fox|33|75201|Moved.\nNew desk, new phone||11111TX0010001|',
      'Di Orr|61|77004||51000|11111TX0010002|di@example.com',
    ),
    read: (text) => readBook(new File([text], 'a.csv'), 2027).then(toOutcome),
  },
};

/** Returns a generator of damaged copies of a table's written cells. */
function damage(rows) {
  const columns = [...rows[0].keys()];
  const places = rows.flatMap((_, row) => columns.map((column) => ({ row, column })));
  const edit = (table, { row, column }, change) =>
    table.with(row, table[row].with(column, change(table[row][column])));
  const slip = fc.record({
    place: fc.constantFrom(...places),
    change: fc.constantFrom(
      (cell) => `"${cell}`,
      (cell) => `${cell}"`,
      (cell) => cell.replace(/^"/, ''),
      (cell) => cell.replace(/"$/, ''),
    ),
  });
  // Damages at most one cell per row, because two quotation marks in one row can form a valid quoted cell.
  const quotes = fc
    .uniqueArray(slip, { minLength: 1, maxLength: 2, selector: ({ place }) => place.row })
    .map((slips) => slips.reduce((table, { place, change }) => edit(table, place, change), rows));
  const joined = fc
    .tuple(
      fc.integer({ min: 2, max: rows.length - 1 }),
      fc.shuffledSubarray(columns, { minLength: columns.length }),
    )
    .map(([at, order]) => [
      ...rows.slice(0, at),
      ...[rows[0], ...rows.slice(at)].map((cells) => order.map((column) => cells[column])),
    ]);
  const blanks = places.filter(({ row, column }) => ['', '""'].includes(rows[row][column]));
  const nulls = fc
    .tuple(fc.subarray(blanks, { minLength: 1, maxLength: 3 }), fc.constantFrom('NULL', '\\N', 'null', 'N/A'))
    .map(([chosen, mark]) => chosen.reduce((table, place) => edit(table, place, () => mark), rows));
  return fc.oneof({ arbitrary: quotes, weight: 4 }, joined, nulls);
}

/** Removes row numbers and harmless damage: quotation marks that stay in their cell, and `N/A` as a note. */
function withoutMarks(result) {
  const text = JSON.stringify(result, (name, value) => {
    if (/^rows?$/.test(name) || (/^(?:notes|exclusions)$/.test(name) && value === 'N/A')) return undefined;
    return typeof value === 'string' ? value.replaceAll('"', '') || undefined : value;
  });
  return JSON.parse(text);
}

test.each(Object.entries(readers))(
  'damage to %s is reported, or changes nothing',
  async (_, { rows, read }) => {
    const clean = await read(toText(rows.map((cells) => cells.map(quoteIfNeeded))));
    expect(clean.said).toEqual([]);
    const damaged = fc.oneof(
      ...[quoteIfNeeded, quote].map((write) => damage(rows.map((cells) => cells.map(write)))),
    );
    const texts = fc
      .tuple(damaged, fc.constantFrom(',', ';', '\t'))
      .map(([table, delimiter]) => toText(table, delimiter));
    const property = fc.asyncProperty(texts, async (text) => {
      const outcome = await read(text).catch((error) => {
        expect(error).toBeInstanceOf(ExplainedError);
        return { said: [error.message] };
      });
      if (outcome.said.length === 0) expect(withoutMarks(outcome.result)).toEqual(withoutMarks(clean.result));
    });
    await fc.assert(property, { seed, numRuns });
  },
  120_000,
);

test.each(Object.entries(readers))(
  'a second export of %s is read by its own header, or refused',
  async (_, { rows, read }) => {
    const [header, ...body] = rows.map((cells) => cells.map(quoteIfNeeded));
    const first = toText([header, ...body.slice(0, 2)]);
    const second = [header, ...body.slice(2)].map((cells) => cells.toReversed());
    const clean = await read(toText([header, ...body]));
    expect(withoutMarks(await read(`${first}\uFEFF${toText(second)}`))).toEqual(withoutMarks(clean));
    const narrower = toText(second.map((cells) => cells.slice(1)));
    await expect(read(first + narrower)).rejects.toThrow('row 4 has the header of a second table');
    await expect(read(first.trimEnd() + toText(second))).rejects.toThrow(
      'row 3 has the header of a second table',
    );
  },
);

test.each(Object.entries(readers))(
  '%s with swallowed rows or quoted lines are refused with the cause',
  async (_, { rows, read }) => {
    const lines = rows.map((cells) => cells.map((cell) => cell.replaceAll(/[",\n]/g, '')).join());
    const swallowed = lines.with(1, lines[1].replace(/[^,]*$/, '"$&')).with(3, `${lines[3]}"`);
    await expect(read(swallowed.join('\n'))).rejects.toThrow('row 2 has a quotation mark');
    await expect(read(lines.map(quote).join('\n'))).rejects.toThrow('whole lines are in quotation marks');
  },
);

test('a swallowed row is reported although its commas look like those of a sentence', async () => {
  const census = 'Name,DOB,ZIP,Notes\nAnn,1/2/1980,77004,"new hire\nBob, 3/4/1990,77005,ok"\n';
  const table = [
    'plan,planYear,planName,deductible,benefit,copay,out-of-network copay,notes',
    'A,2026,Gold 500,500,Specialist,$25,100,"note',
    'B,2026,Gold 900,900,Specialist,$95,150,x"',
  ].join('\n');
  for (const { said } of [await readers.census.read(census), await readers.plans.read(table)])
    expect(JSON.stringify(said)).toContain('quotation mark');
});

test('a narrow table is read although a line of an address looks like a row', async () => {
  const { result } = await readers.census.read(
    'Name,Age,Address\nAnn,40,"12 Main St\nHouston,TX,77004"\nBob,30,x\n',
  );
  expect(result.employees).toHaveLength(2);
});

test("a doubled quotation mark at the end of the header and of a client's row is reported", async () => {
  const lines = readers.book.rows.map((cells) => cells.map(quote).join(';'));
  const damaged = lines.with(0, `${lines[0]}"`).with(3, `${lines[3]}"`);
  const { said } = await readers.book.read(`${damaged.join('\n')}\n`);
  expect(said).toEqual([
    expect.stringContaining('row 1 seems to have a stray or missing quotation mark'),
    expect.stringContaining('row 3 seems to have a stray or missing quotation mark'),
  ]);
});
