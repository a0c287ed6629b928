import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { parseAnyCsv, parseCsv, toCsv } from './csv.ts';
import { isMalformed } from './malformed-records.ts';
import { splitRegularCsv } from './regular-csv.ts';

async function* toChunks(bytes: Uint8Array, size: number) {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

/** Returns all records, each with whether it is malformed, or else the error's message. */
const collect = (batches) =>
  Array.fromAsync(batches).then(
    (all) => all.flat().map((cells) => ({ cells, isMalformed: isMalformed(cells) })),
    (error) => error.message,
  );

async function expectSameAsLibrary(bytes: Uint8Array, size: number, delimiter = ',') {
  const read = () => toChunks(bytes, size);
  expect(await collect(parseCsv(read, delimiter))).toEqual(await collect(parseAnyCsv(read(), delimiter)));
}

const signs = ['a', 'é', '😀', ' ', ',', ';', '\t', '"', '""', '\n', '\r\n', '\r', '\uFEFF', '#N/A', "'="];
const anyText = fc.string({ unit: fc.constantFrom(...signs), maxLength: 12 });
const regularText = fc.array(fc.array(anyText, { minLength: 2, maxLength: 4 }), {
  minLength: 1,
  maxLength: 4,
});
const chunkSize = fc.integer({ min: 1, max: 60 });

test('the CSV reader gives the same records or error as the CSV library, for any text and chunk size', async () => {
  const parts = fc.array(
    fc.oneof(
      anyText,
      regularText.map((rows) => rows.map(toCsv).join('')),
    ),
    { maxLength: 3 },
  );
  const property = fc.asyncProperty(
    parts,
    chunkSize,
    fc.constantFrom(',', ';', '\t'),
    (texts, size, delimiter) => expectSameAsLibrary(Buffer.from(texts.join('')), size, delimiter),
  );
  await fc.assert(property, { seed: 60, numRuns: 2_000 });
});

test.each([
  ['an invalid byte', Buffer.from('a,b\nc,\xe9\nd,e\n', 'latin1')],
  ['a letter that is cut off', Buffer.from('a,b\nc,é').subarray(0, -1)],
  ['a long record', Buffer.from(`a,b\nc,"${'d\n'.repeat(40_000)}"\ne,f\n`)],
  ['a quote without its end in a large file', Buffer.from(`a,b\nc,"${'d,e\n'.repeat(270_000)}`)],
  ['a NUL character', Buffer.from('a,b\nc,\0\n')],
])('the CSV reader gives the same result as the CSV library for a file with %s', (_, bytes) =>
  expectSameAsLibrary(bytes, 50_000),
);

test('a well-formed CSV file is split without the CSV library', async () => {
  const property = fc.asyncProperty(regularText, chunkSize, async (rows, size) => {
    const bytes = Buffer.from(`\uFEFFa,5" pipe\n${rows.map(toCsv).join('')}`);
    const records = await collect(splitRegularCsv(toChunks(bytes, size), ','));
    expect(records.map(({ cells }) => cells.length)).toEqual([2, ...rows.map((row) => row.length)]);
  });
  await fc.assert(property, { seed: 60, numRuns: 200 });
});
