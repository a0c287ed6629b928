import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../local/run-command.ts';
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
    const { signal } = surroundings;
    cpSync(manifests, folder, { recursive: true });
    await runCommand(['npm', 'ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: folder, signal });
    await makeEnvironment(join(folder, 'python'), requirements, surroundings);
  },
});
