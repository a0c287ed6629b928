import { join } from 'node:path';

/** The organization of the imported plans. It has no others. */
export const importOrg = 'files.example';

const plans = ['plan-attributes', 'benefits'];
const rates = ['rate', 'service-area', 'rating-areas'];

/** The files in `imports/files` that each release could import. A file never changes once a release has recorded it. */
const names = {
  b7f022f6: { table: ['table'], cms: plans },
  b2d8ee44: { table: ['table', 'table-rates'], cms: [...plans, ...rates] },
  c89f9deb: {
    table: ['table', 'table-rates'],
    cms: [...plans, ...rates, 'network', 'crosswalk', 'zip-codes'],
  },
};

/** Returns the imports of a release: the paths of their files, and of the plans that the release made of them. */
export function listImports(commit: string) {
  const folder = join(import.meta.dir, 'imports');
  return Object.entries<string[]>(names[commit] ?? {}).map(([kind, files]) => ({
    kind,
    files: files.map((name) => join(folder, 'files', `${name}.csv`)),
    recorded: join(folder, `${commit}-${kind}.ndjson`),
  }));
}
