import { join } from 'node:path';
import { installPackages } from './npm.ts';
import { makeEnvironment } from './python.ts';
import { cachedTool } from './tool.ts';

const manifests = join(import.meta.dir, 'search-clients');
const requirements = join(manifests, 'requirements.txt');

/** Libraries that search Elasticsearch. SEARCH_CLIENTS is a folder with `node_modules` and the environment `python`. */
export const searchClients = cachedTool({
  name: 'search-clients',
  lockFiles: [join(manifests, 'package-lock.json'), requirements],
  variable: 'SEARCH_CLIENTS',
  path: '.',
  programs: ['npm', 'python3-venv'],
  async fill(folder, surroundings) {
    await installPackages(manifests, folder, surroundings.signal);
    await makeEnvironment(join(folder, 'python'), requirements, surroundings);
  },
});
