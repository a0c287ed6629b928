import { join } from 'node:path';
import { installPackages } from './npm.ts';
import { cachedTool } from './tool.ts';

const example = join(import.meta.dir, '../../examples/catalog');

/** The packages of the example catalog, which its test must not install into the checkout. */
export const catalogExample = cachedTool({
  name: 'catalog-example',
  lockFiles: [join(example, 'package-lock.json')],
  variable: 'CATALOG_PACKAGES',
  path: 'node_modules',
  programs: ['npm'],
  fill: (folder, { signal }) => installPackages(example, folder, signal),
});
