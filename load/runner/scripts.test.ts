import { expect, test } from 'bun:test';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { addedLoadFolders } from '#add-on/workshop.ts';
import { root } from '../../src/lib/terminal/program.ts';
import { atEnd, makeFolder } from '../../test/support/at-end.ts';
import { readEnd } from '../../test/support/command.ts';
import { Metrics } from './metrics.ts';
import { readOptions } from './options.ts';
import { Vu } from './vu.ts';

const folder = makeFolder();
const scripts = ['load', ...addedLoadFolders].flatMap((each) =>
  readdirSync(join(root, each))
    .filter((name) => name.endsWith('.ts'))
    .map((name) => [name, join(root, each, name)]),
);

/** Runs a script against a server that echoes. Returns the paths that it has asked for, too. */
async function run(source: string) {
  const paths: string[] = [];
  const server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch({ url }) {
      const path = new URL(url).pathname;
      paths.push(path);
      return Response.json({ path, others: paths.filter((each) => each !== path).length });
    },
  });
  atEnd(() => server.stop(true));
  const file = join(folder, `${crypto.randomUUID()}.js`);
  const head = `import { check, group, sleep } from 'k6'; import http from 'k6/http'; const url = '${server.url}';`;
  writeFileSync(file, `${head}\n${source}`);
  const command = [process.execPath, join(import.meta.dir, 'main.ts'), file];
  return { ...(await readEnd(Bun.spawn(command, { stdio: ['ignore', 'pipe', 'pipe'] }))), paths };
}

test('a script blocks in requests and in sleep, has groups, and gets the data of setup', async () => {
  const { code, output, errors, paths } = await run(`
    export const options = {
      iterations: 2,
      thresholds: { checks: ['rate==1'], 'http_reqs{group:::shop::read}': ['count==2'] },
    };
    export const setup = () => http.post(url + 'setup', '{}').json();
    export default function (data) {
      const response = group('shop', () => group('read', () => http.get(url + 'read')));
      const beforeMs = Date.now();
      sleep(0.05);
      check(response, { read: (r) => r.json().path === '/read', slept: Date.now() - beforeMs >= 49 });
    }
    export async function teardown(data) {
      await http.asyncRequest('DELETE', url + 'undo' + data.path);
    }`);
  expect(errors).toBe('');
  expect(paths).toEqual(['/setup', '/read', '/read', '/undo/setup']);
  expect(output).toContain('met    http_reqs{group:::shop::read}: count==2');
  expect(code).toBe(0);
});

test('a VU that sleeps holds up no other, and has its own variables', async () => {
  const { code, paths } = await run(`
    import exec from 'k6/execution';
    export const options = { vus: 2, iterations: 3 };
    let turns = 0;
    export default function () {
      if (exec.scenario.iterationInTest > 0) return void http.get(url + ++turns);
      // Waits for the other VU.
      for (turns = 10; http.get(url + 'others').json().others < 2; ) sleep(0.01);
    }`);
  expect([code, paths.filter((path) => path !== '/others')]).toEqual([0, ['/1', '/2']]);
});

test.each([
  ['export const options = { vus: 4, iterations: 2 }; export default () => {};', 104, 'fewer iterations'],
  ['http.get(url); export default () => {};', 107, 'only inside a function'],
  [`export const setup = () => group('a', async () => {}); export default () => {};`, 107, 'async function'],
  [`export const setup = () => check(1, { 'a::b': true }); export default () => {};`, 107, 'refuses "::"'],
  [
    `export const options = { setupTimeout: '1s' }; export const setup = () => sleep(60); export default () => {};`,
    107,
    'setupTimeout',
  ],
])('the load script %s fails, as in k6', async (source, expected, message) => {
  const { code, errors, paths } = await run(source);
  expect([code, errors, paths]).toEqual([expected, expect.stringContaining(message), []]);
});

test.each(scripts)('%s has valid options, thresholds, and a teardown', async (_, file) => {
  // Loading a script sends nothing.
  const env = { PLANBASE_URL: 'unused', PLANBASE_TOKEN: 'unused', LOAD_PLANS: '1' };
  const vu = new Vu({ file, id: 0, env, data: undefined }, () => {});
  atEnd(() => vu.stop());
  const script = await vu.loaded;
  const { thresholds } = readOptions(script);
  const metrics = new Metrics();
  for (const [metric, type] of script.metrics) metrics.define(metric, type);
  metrics.addThresholds(thresholds);
  expect(Object.keys(thresholds)).toContain('checks');
  expect(script.functions).toContain('teardown');
});
