import { join } from 'node:path';
import { findFor } from './releases.ts';

/** The organization of the imported plans. It has no others. */
export const importOrg = 'files.example';

const plans = ['plan-attributes', 'benefits'];
const rates = ['rate', 'service-area', 'rating-areas'];
const market = [...plans, ...rates, 'network', 'crosswalk', 'zip-codes'];
/** With the files' date, actuarial values, and a landscape file that agrees. */
const checkedMarket = [...market.with(0, 'plan-attributes-dated'), 'landscape'];

/** The files in `imports/files` that a release and the later ones import. A file never changes once it is recorded. */
const names = {
  b7f022f6: { table: ['table'], cms: plans },
  b2d8ee44: { table: ['table', 'table-rates'], cms: [...plans, ...rates] },
  c89f9deb: { table: ['table', 'table-rates'], cms: market },
  '64e42169': { table: ['table', 'table-rates'], cms: checkedMarket },
};

const folder = join(import.meta.dir, 'imports');

/** Releases since 06dd27fa read them. They give no plans, so only a store or a published folder records the result. */
export const drugFiles = ['drugs.json', 'rxterms.txt'].map((name) => join(folder, 'files', name));

/** Returns the imports of a release: the paths of their files, and of the plans that the release made of them. */
export function listImports(commit: string) {
  return Object.entries<string[]>(findFor(commit, names) ?? {}).map(([kind, files]) => ({
    kind,
    files: files.map((name) => join(folder, 'files', `${name}.csv`)),
    recorded: join(folder, `${commit}-${kind}.ndjson`),
  }));
}

/** Turns a variant of the imported plan 01 into one of last year's plan 09, which the crosswalk leads away from. */
export const toFormerPlan = (plan: object) =>
  JSON.parse(JSON.stringify(plan).replaceAll('0010001', '0010009').replaceAll('2026', '2025'));
