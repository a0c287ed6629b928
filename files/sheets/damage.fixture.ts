/** Damages tables as people do. `PLANBASE_TEST_SEED` chooses the damage. */
import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { ExplainedError } from '../../src/lib/explained-error.ts';

const seed = Number(process.env['PLANBASE_TEST_SEED'] ?? 1);
const numRuns = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 1_500 : 150;

export const toRows = (...lines) => lines.map((line) => line.split('|'));
export const quote = (text) => `"${text.replaceAll('"', '""')}"`;
export const quoteIfNeeded = (text) => (/[",;\n]/.test(text) ? quote(text) : text);
export const toText = (rows, delimiter = ',') => rows.map((cells) => `${cells.join(delimiter)}\n`).join('');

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

/** Defines the tests for each reader, which has the `rows` of a clean table, and a function to `read` a text. */
export function testDamage(readers) {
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
        if (outcome.said.length === 0)
          expect(withoutMarks(outcome.result)).toEqual(withoutMarks(clean.result));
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
}

/** Notes that are no damage, although they look like it. */
export const realNotes = [
  'Covers:\nshots, tests, X-rays, labs, scans, casts, 2 splints, wraps, pads, and drops',
  'Covers:\nshots,tests,X-rays,labs,scans,casts,splints,wraps,pads,drops',
  'Codes:\n99201,99202,99203,99204,99205,99211,99212,99213,99214,99215\nAsk us.',
  'Limits:\r\n\r\nPays $1,500 of $3,000\n\n1,000 a year',
  'Tiers:\n1,$10\n2,$30\n3,$60\n4,$90\n5,$99',
  '"Urgent," as the policy defines it',
  '"A","B"',
  'Bandages up to 4"',
  'N/A',
];
