import { afterAll, beforeAll, describe, expect, test } from 'bun:test';
import {
  appendFileSync,
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { variables } from '../../local/endpoints.ts';
import { elasticsearchHome } from '../../local/engines/elasticsearch-home.ts';
import { openInstance } from '../../local/instance.ts';
import { listPageSources } from '../../src/lib/page-sources.ts';
import { makeMarketFiles } from '../fixtures/market-files.ts';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';

const instance = openInstance('test', process.env);

const folder = makeFolder();
const data = join(folder, 'data', 'planbase');

const env: Record<string, string | undefined> = {
  ...process.env,
  ...Object.fromEntries(Object.values(variables).map((name) => [name, undefined])),
  PLANBASE_INSTANCE: undefined,
  // Between the ports of `./dev up` and those of the test instance.
  PLANBASE_PORT_BASE: String(instance.ports.api - 50),
  XDG_DATA_HOME: join(folder, 'data'),
};

async function run(cwd: string, ...command: readonly string[]) {
  return readEnd(Bun.spawn([...command], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] }));
}

beforeAll(() => {
  // The user who runs the engines must have access.
  chmodSync(folder, 0o755);
  // Use the download of this checkout.
  const home = elasticsearchHome(instance);
  cpSync(home, join(data, 'cache', basename(home)), { recursive: true });
});

describe.each([
  [
    'a tarball',
    async () =>
      join(
        folder,
        (await run(instance.root, 'npm', 'pack', '--silent', `--pack-destination=${folder}`)).output.trim(),
      ),
    [],
  ],
  // npm 12 runs no scripts by default, so Bun lacks its binary. It also refuses git URLs without the flag.
  [
    'its repository, without scripts',
    async () => `git+file://${instance.root}`,
    ['--ignore-scripts', '--allow-git=root'],
  ],
])('installed from %s in an empty folder', (name, locate, options) => {
  const home = join(folder, name.replaceAll(/\W+/g, '-'));
  const planbase = (...args: readonly string[]) => run(home, 'npx', 'planbase', ...args);

  beforeAll(async () => {
    mkdirSync(home);
    const source = await locate();
    const flags = ['--prefer-offline', '--no-audit', '--no-fund', ...options];
    expect(await run(home, 'npm', 'install', ...flags, source)).toMatchObject({ code: 0 });
  });
  afterAll(async () => {
    await planbase('down', '--purge');
  });

  test('quotes and publishes without installing or starting an engine', async () => {
    const empty = join(home, 'no-data');
    const alone = (...args: readonly string[]) =>
      run(home, 'env', `XDG_DATA_HOME=${empty}`, 'npx', 'planbase', ...args);
    const household = ['--zip', '77004', '--age', '40', '--income', '30000'];
    const examples = await alone('quote', ...household);
    expect(examples).toMatchObject({ code: 0, output: expect.stringContaining('Bayou Lantern Silver') });

    const files = makeMarketFiles([400, 450]);
    for (const [file, text] of Object.entries(files)) writeFileSync(join(home, file), text);
    expect(await alone('publish', 'site', ...Object.keys(files))).toMatchObject({ code: 0 });
    expect(readdirSync(join(home, 'site')).sort()).toEqual([
      '404.html',
      'data',
      'index.html',
      'page',
      'planbase.json',
    ]);
    const { output } = await alone('quote', '--from', 'site', '--json', ...household);
    expect(JSON.parse(output)).toMatchObject({ total: 2, subsidy: { benchmark: 450 } });
    expect(existsSync(empty)).toBe(false);
  });

  test('publishes the page of its own sources, even if it cannot keep the build', async () => {
    const installed = join(home, 'node_modules/planbase');
    // Otherwise, a release would not recognize its own bundles.
    expect(listPageSources(installed)).toEqual(listPageSources(instance.root));
    appendFileSync(join(installed, 'web/main.tsx'), "console.log('Changed since the release');");
    // Unlike permissions, a file in the folder's place also stops root.
    rmSync(join(installed, '.planbase'), { recursive: true, force: true });
    writeFileSync(join(installed, '.planbase'), '');
    expect(await planbase('publish', 'changed', '--examples')).toMatchObject({ code: 0 });
    expect((await run(home, 'grep', '-rq', 'Changed since the release', 'changed/page')).code).toBe(0);
  });

  test('starts everything, finds a plan, restores it from a backup, and leaves nothing behind', async () => {
    const start = () => planbase('up', '--detach', '--engines', 'packages');
    const isStarted = { code: 0, output: expect.stringContaining('Stop with npx planbase down.') };
    expect(await start()).toMatchObject(isStarted);

    writeFileSync(join(home, 'queries.txt'), 'GET _search\n{"query":{"term":{"planType":"inNetwork"}}}\n');
    const search = await planbase('console', 'queries.txt');
    expect(search).toMatchObject({ code: 0, output: expect.stringContaining('1 found') });
    const examples = await planbase('console', '--examples');
    expect(examples.output.match(/[1-9]\d* found/g)).toHaveLength(8);

    expect(await planbase('import', '--replace', 'node_modules/planbase/examples/plan.json')).toMatchObject({
      code: 0,
    });

    expect((await planbase('backup', 'backup')).code).toBe(0);
    expect((await planbase('down', '--purge')).code).toBe(0);
    expect((await planbase('restore', 'backup')).code).toBe(0);
    const again = await start();
    expect(again.output).toContain('was already there');
    expect(again).toMatchObject(isStarted);

    expect(await planbase('down', '--purge')).toMatchObject({
      code: 0,
      output: 'Stopped, data removed.\n',
    });
    expect(readdirSync(data).sort()).toEqual(['cache', 'imports']);
    expect(readdirSync(join(data, 'imports'))).toEqual([]);
    expect((await planbase('status')).output).toBe('The instance dev is not running.\n');
  });
});
