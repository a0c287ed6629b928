/** Cuts the sample files at every byte. */
import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { BlobWriter, TextReader, ZipWriter } from '@zip.js/zip.js';
import { writeMarket } from '../../quotes/plan-files/cms/market.fixture.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { openTables } from '../sheets/table.ts';
import { writeWorkbook } from '../sheets/write-workbook.ts';
import { convertFiles } from './convert.fixture.ts';
import { openJson } from './json/open-json.ts';

const root = `${import.meta.dir}/../..`;
const readSample = (path: string) => readFileSync(`${root}/${path}`);

/** Truncates a file at each byte and yields what is read, skipping lengths that are refused with an explanation. */
async function* readCuts(content, read) {
  const bytes = Buffer.from(content);
  for (let length = 1; length < bytes.length; length++) {
    const result = await read(bytes.subarray(0, length)).catch((error) => {
      if (!(error instanceof ExplainedError)) throw error;
    });
    if (result !== undefined) yield { ...result, rest: bytes.subarray(length).toString() };
  }
}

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

/** Lists each value with its path. A plan's own copay is left out, because it follows its benefits. */
function listValues(value, path = ''): string[] {
  if (typeof value !== 'object') return path.endsWith('planCostShares/copay') ? [] : [`${path}=${value}`];
  const toStep = (key, each) =>
    Array.isArray(value) ? (each.objectId ?? each.ratingArea ?? each.tier) : key;
  return Object.entries(value).flatMap(([key, each]) => listValues(each, `${path}/${toStep(key, each)}`));
}

const tables = {
  'table.csv': readSample('test/upgrade/imports/files/table.csv'),
  'table-rates.csv': readSample('test/upgrade/imports/files/table-rates.csv'),
};
const imports = [tables, writeMarket([{ number: 1 }]), { 'table.csv.gz': gzipSync(tables['table.csv']) }];

test.each(imports.flatMap((files) => Object.keys(files).map((name) => [name, files])))(
  'an import of %s warns, refuses, or has only values of the whole file',
  async (name, files) => {
    const whole = await convertFiles(files);
    const values = new Set(listValues(whole.plans));
    expect(values.size).toBeGreaterThan(0);
    const read = (bytes) => convertFiles({ ...files, [name]: bytes });
    for await (const { plans, said, rest } of readCuts(files[name], read)) {
      const isInLastCell = /^(?:[^,\r\n]+|"[^"]*")(?:[\r\n]|$)/.test(rest);
      if (isInLastCell || said.some((text) => !whole.said.includes(text))) continue;
      expect({ rest, others: listValues(plans).filter((each) => !values.has(each)) }).toEqual({
        rest,
        others: [],
      });
    }
  },
  120_000,
);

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
