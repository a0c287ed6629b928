/** `bun test/published/record.ts`: records a small folder of the current format, which every later version must open. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { folderFormat, toDataPath } from '../../src/published/format.ts';
import { counties, makePlan, publish, readAll } from './support.ts';

const inOneZipCode = [{ ratingArea: 1, zipCodes: { [counties.TX]: ['77004'] }, prices: { 0: 380 } }];
const plans = [
  makePlan(1, 350, { planYear: 2026 }),
  makePlan(1, 400),
  makePlan(2, 450),
  makePlan(3, 380, { premiums: inOneZipCode }),
];
const declaration = {
  state: 'TX',
  planYear: 2027,
  benchmarkPlans: [{ kind: 'silver', objectIds: plans.slice(1).map(({ objectId }) => objectId) }],
  crosswalk: [{ from: '11111TX0010001', to: '11111TX0010002' }],
  zipCodes: ['77004', '77339'].map((zipCode) => ({ zipCode, counties: [counties.TX] })),
};

const folder = mkdtempSync(join(tmpdir(), 'planbase-record-'));
const { contents } = await publish(folder, plans, [declaration]);
// The page and the other ZIP codes would be a hundred times as much.
const unused = Object.entries(contents.places).flatMap(([part, name]) =>
  part === '77' ? [] : toDataPath(name),
);
const files = Object.entries(readAll(folder)).filter(
  ([path]) => !path.startsWith('page/') && !unused.includes(path),
);
rmSync(folder, { recursive: true });
const recorded = Bun.gzipSync(JSON.stringify({ files: Object.fromEntries(files), plans }));
writeFileSync(join(import.meta.dir, `folders/${folderFormat}.json.gz`), recorded, { flag: 'wx' });
