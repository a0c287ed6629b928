/** Cuts the sample files at every byte. */

import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { BlobWriter, TextReader, ZipWriter } from '@zip.js/zip.js';
import { openTables } from '../sheets/table.ts';
import { writeWorkbook } from '../sheets/write-workbook.ts';
import { convertFiles } from './convert.fixture.ts';
import { readCuts, testCutImports } from './cut-files.fixture.ts';
import { openJson } from './json/open-json.ts';

const root = `${import.meta.dir}/../..`;
const readSample = (path: string) => readFileSync(`${root}/${path}`);

async function readTable(bytes) {
  const [table] = (await openTables(new File([bytes], 'a.csv'))) ?? [];
  return table && { rows: (await Array.fromAsync(table.batches())).flat(), warning: table.describeCut() };
}

const samples = ['examples', 'test/upgrade/imports/files'].flatMap((folder) => [
  ...new Bun.Glob(`${folder}/*.csv`).scanSync(root),
]);

test.each(samples)(
  'a truncated copy of %s gets a warning, or lacks only whole rows and a last cell',
  async (path) => {
    const whole = await readTable(readSample(path));
    expect(whole.warning).toBeUndefined();
    for await (const { rows, warning } of readCuts(readSample(path), readTable)) {
      // Without a row below the header, or without text in it, no value is read.
      if (rows.length === 1 || !rows.at(-1).some(Boolean)) continue;
      if (warning !== undefined) expect(warning).toContain(`row ${rows.length},`);
      else expect(rows.at(-1).slice(0, -1)).toEqual(whole.rows[rows.length - 1].slice(0, -1));
    }
  },
  120_000,
);

const tables = {
  'table.csv': readSample('test/upgrade/imports/files/table.csv'),
  'table-rates.csv': readSample('test/upgrade/imports/files/table-rates.csv'),
};

testCutImports([tables, { 'table.csv.gz': gzipSync(tables['table.csv']) }]);

async function toWorkbook() {
  const [header, ...rows] = (await readTable(tables['table.csv'])).rows;
  return await writeWorkbook([{ name: 'Plans', columns: header.map((title) => ({ title })), rows }]);
}

async function toArchive() {
  const zip = new ZipWriter(new BlobWriter(), { useWebWorkers: false });
  for (const [name, text] of Object.entries(tables)) await zip.add(name, new TextReader(`${text}`));
  return await zip.close();
}

test.each([
  ['plans.xlsx', toWorkbook],
  ['plans.zip', toArchive],
])(
  '%s is refused at any cut',
  async (name, write) => {
    const content = await (await write()).bytes();
    const read = (bytes) => convertFiles({ [name]: bytes });
    expect((await read(content)).plans).not.toBeEmpty();
    // A file that is cut within its four-byte signature is not recognized as a table, and goes to the JSON reader.
    expect(await Array.fromAsync(readCuts(content, read), ({ plans }) => plans)).toEqual([[], [], []]);
    const readJson = (bytes) => Array.fromAsync(openJson(new File([bytes], name)).read({}));
    expect(await Array.fromAsync(readCuts(content.subarray(0, 4), readJson))).toEqual([]);
  },
  120_000,
);

const plans = ['a', 'b'].map((objectId) => ({ objectId, planName: 'Atención ]', benefits: [{ copay: 25 }] }));
const toLines = (values) => values.map((each) => JSON.stringify(each)).join('\n');

test.each([
  ['an array', JSON.stringify(plans), 0],
  ['an indented array', JSON.stringify(plans, null, 2), 0],
  ['an export with marks', toLines([{ token: '1' }, ...plans, { token: '2', complete: true }]), 0],
  // Two cuts are undetectable: just before and just after the line break.
  ['lines', toLines(plans), 2],
])(
  'truncated JSON in the form of %s is reported wherever that is detectable',
  async (_, text, undetectable) => {
    const read = async (bytes) => ({
      items: await Array.fromAsync(
        openJson(
          new File([bytes], 'a.json'),
          async () => undefined,
          async () => ({ org: 'a' }),
        ).read({}),
      ),
    });
    const isSilent = ({ items }) => items.every(({ kind }) => kind === 'plan');
    expect(isSilent(await read(`${text}\r\n`))).toBe(true);
    expect((await Array.fromAsync(readCuts(text, read))).filter(isSilent)).toHaveLength(undetectable);
  },
);
