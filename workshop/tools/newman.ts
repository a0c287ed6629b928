import { join } from 'node:path';
import { installPackages } from './npm.ts';
import { cachedTool } from './tool.ts';

const manifests = join(import.meta.dir, 'newman');

/** Postman's runner. It has a lockfile of its own, because only one long test needs its many packages. */
export const newman = cachedTool({
  name: 'newman',
  lockFiles: [join(manifests, 'package-lock.json')],
  variable: 'NEWMAN',
  path: 'node_modules/newman/bin/newman.js',
  programs: ['npm'],
  fill: (folder, { signal }) => installPackages(manifests, folder, signal),
});
