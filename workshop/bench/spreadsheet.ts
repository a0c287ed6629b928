/** A company's spreadsheet goes in, comes out with one row for each plan, and goes in again. */
import { join } from 'node:path';
import { maxRows } from '../../files/plans/catalog/limits.ts';
import { toCsv } from '../../files/sheets/csv.ts';
import { table } from '../../src/lib/terminal/print.ts';
import type { Bench, Place } from './bench.ts';
import { makeFolder, runDev, startClock } from './imports.ts';
import { openRedis, untilProjected } from './plans.ts';

const fewRows = 1_000;
const manyRows = 10_000;

export const spreadsheetBench: Bench = {
  name: 'spreadsheet',
  about: `./dev import and export --row-per-plan with ${fewRows} and ${manyRows} rows of a company's sheet`,
  async run(place) {
    const folder = await makeFolder(place);
    const few = await measureRoundTrip(place, folder, fewRows, 2026);
    const many = await measureRoundTrip(place, folder, manyRows, 2027);
    return table([
      ['seconds', `${fewRows} rows`, `${manyRows} rows`, 'ratio'],
      ...[...many].map(([job, seconds]) => [
        job,
        few.get(job) ?? '',
        seconds,
        (Number(seconds) / Number(few.get(job))).toFixed(1),
      ]),
      [`refuse ${maxRows + 1} rows`, '', await measureRefusal(place, folder), ''],
    ]);
  },
};

/** Returns the seconds of each job. */
async function measureRoundTrip(place: Place, folder: string, rows: number, year: number) {
  const sheet = await writeSheet(folder, rows, year);
  const exported = join(folder, `${year}.xlsx`);
  const jobs = {
    'only convert': ['import', sheet, '--accept-columns', '--out', join(folder, 'plans.ndjson')],
    import: ['import', sheet, '--accept-columns'],
    export: ['export', '--row-per-plan', '--year', String(year), '--out', exported],
    'import the export': ['import', exported, '--replace'],
  };
  const redis = openRedis(place);
  const seconds = new Map<string, string>();
  for (const [job, args] of Object.entries(jobs)) {
    seconds.set(job, await runDev(place, args));
    await untilProjected(redis);
  }
  return seconds;
}

async function measureRefusal(place: Place, folder: string): Promise<string> {
  const sheet = await writeSheet(folder, maxRows + 1, 2028);
  const since = startClock();
  const outcome = await runDev(place, ['import', sheet, '--accept-columns']).catch(String);
  if (!outcome.includes('is too large'))
    throw new Error(`The sheet was not refused for its size: ${outcome}`);
  const [, seconds] = since('refused');
  return seconds.toFixed(1);
}

async function writeSheet(folder: string, length: number, year: number): Promise<string> {
  const path = join(folder, `${year}.csv`);
  const rows = Array.from({ length }, (_, at) => Object.values(toCompanyRow(at, year)));
  await Bun.write(path, [Object.keys(toCompanyRow(0, year)), ...rows].map(toCsv).join(''));
  return path;
}

export const toCompanyRow = (at: number, year: number): Record<string, string> => ({
  'Plan Code': `P${at}`,
  'Plan Name': `Choice ${at}`,
  Employer: `Employer ${Math.floor(at / 4)}`,
  'Group #': String(Math.floor(at / 4)).padStart(6, '0'),
  Carrier: `Carrier ${at % 12}`,
  'Plan Type': at % 3 === 0 ? 'HMO' : 'PPO',
  Regions: 'North; West',
  'Effective Date': `${1 + (at % 12)}/1/${year}`,
  Deductible: `$${250 * (at % 16)}`,
  'OOP Max': '$8,000',
  'PCP Copay': `$${10 + (at % 30)}`,
  'Specialist Copay': `$${40 + (at % 50)}`,
  'ER Copay': '20% after deductible',
  'Generic Rx': '$10',
  'EE Premium': `$${(400 + at / 100).toFixed(2)}`,
  'Employer Contribution': `${50 + (at % 40)}%`,
});
