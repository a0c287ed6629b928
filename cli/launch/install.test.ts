/** Runs the launchers in a small checkout, with a stand-in for npm. The suite `package` uses the real one. */
import { expect, test } from 'bun:test';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { root } from '../../src/lib/terminal/program.ts';
import { makeFolder } from '../../test/support/at-end.ts';
import { readEnd } from '../../test/support/command.ts';
import { quotePackages } from './package-sets.mjs';

/** Writes the lockfile into each package, to show which one it came from. */
const npm = `#!/usr/bin/env node
const fs = require('node:fs');
fs.appendFileSync(process.env.LOG, 'npm\\n');
if (process.env.NPM === 'fails') process.exit(1);
if (process.env.NPM === 'kills') process.exit(process.kill(process.ppid, 'SIGKILL') && 1);
const { dependencies, optionalDependencies, devDependencies } = JSON.parse(fs.readFileSync('package.json'));
const versions = { ...dependencies, ...optionalDependencies, ...devDependencies };
for (const name of ['.bin', ...Object.keys(versions)]) {
  fs.mkdirSync('node_modules/' + name + '/bin', { recursive: true });
  fs.copyFileSync('package-lock.json', 'node_modules/' + name + '/from');
  fs.writeFileSync('node_modules/' + name + '/package.json', JSON.stringify({ version: versions[name] }));
}
fs.writeFileSync('node_modules/.package-lock.json', '');
if (optionalDependencies.bun) {
  const systems = { '@oven/absent': '1', '@oven/other': '1', '@oven/this': '1' };
  fs.writeFileSync('node_modules/bun/package.json', JSON.stringify({ version: versions.bun, optionalDependencies: systems }));
  for (const name of ['other', 'this']) fs.mkdirSync('node_modules/@oven/' + name + '/bin', { recursive: true });
  fs.writeFileSync('node_modules/@oven/other/bin/bun', '#!/no/such/loader', { mode: 0o755 });
  if (process.env.NPM !== 'skips') fs.symlinkSync(process.env.BUN, 'node_modules/@oven/this/bin/bun');
  fs.symlinkSync('../bun/bin/bun.exe', 'node_modules/.bin/bun');
}`;

function makeCheckout() {
  const folder = makeFolder();
  const at = (...path: string[]) => join(folder, ...path);
  for (const path of ['dev', 'package.json', 'cli/planbase', 'cli/package.json', 'cli/launch'])
    fs.cpSync(join(root, path), at(path), { recursive: true });
  for (const path of ['workshop', 'bin']) fs.mkdirSync(at(path));
  for (const path of ['cli', 'workshop']) fs.writeFileSync(at(path, 'main.ts'), `console.log('${path}')`);
  fs.writeFileSync(at('package-lock.json'), 'first');
  fs.writeFileSync(at('log'), '');
  fs.writeFileSync(at('bin/npm'), npm, { mode: 0o755 });
  fs.writeFileSync(at('bin/package.json'), '{}');
  fs.symlinkSync(Bun.which('node'), at('bin/node'));
  const run = (command: string, NPM = '') => {
    const env = { PATH: at('bin'), LOG: at('log'), BUN: process.execPath, NPM };
    return readEnd(Bun.spawn(command.split(' '), { cwd: folder, env, stderr: 'pipe' }));
  };
  const readOrigin = (name: string) => {
    const file = at('node_modules', name, 'from');
    return fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : 'none';
  };
  return {
    at,
    run,
    /** Returns the origin of one package from each set of packages. */
    readOrigins: () => ['jose', 'elysia', '@biomejs/biome'].map(readOrigin).join(),
    countRuns: () => fs.readFileSync(at('log'), 'utf8').split('\n').length - 1,
  };
}

test('each command adds what it needs, and leaves the packages in use alone', async () => {
  const { at, run, readOrigins, countRuns } = makeCheckout();
  expect(await run('node cli/planbase quote')).toMatchObject({ code: 0, output: 'cli\n' });
  expect(readOrigins()).toBe('first,none,none');
  expect(await run('./dev up')).toMatchObject({ code: 0, output: 'workshop\n' });
  expect(readOrigins()).toBe('first,first,none');
  fs.writeFileSync(at('node_modules/elysia/from'), 'in use');
  for (const command of ['test', 'quote', 'up']) await run(`./dev ${command}`);
  expect([readOrigins(), countRuns()]).toEqual(['first,in use,first', 3]);
  expect(fs.readFileSync(at('node_modules/.planbase-lock'), 'utf8')).toBe('first');
});

test('the packages of quotes are installed only once their folder is there', async () => {
  const { at, run, countRuns } = makeCheckout();
  const listInstalled = () => quotePackages.filter((name) => fs.existsSync(at('node_modules', name)));
  await run('./dev test');
  expect(listInstalled()).toEqual([]);
  fs.mkdirSync(at('quotes/add-on'), { recursive: true });
  for (const command of ['up', 'quote']) await run(`./dev ${command}`);
  expect({ installed: listInstalled(), runs: countRuns() }).toEqual({ installed: quotePackages, runs: 2 });
});

test('without a Bun for this system, a command says so, and the next one installs again', async () => {
  const { run } = makeCheckout();
  const errors = expect.stringContaining('did not install a Bun that runs');
  expect(await run('node cli/planbase quote', 'skips')).toMatchObject({ code: 1, errors });
  expect(await run('node cli/planbase quote')).toMatchObject({ code: 0, output: 'cli\n' });
});

test('commands that start at once install once', async () => {
  const { run, countRuns } = makeCheckout();
  const ended = await Promise.all([1, 2, 3].map(() => run('./dev quote')));
  expect([ended.map(({ code }) => code), countRuns()]).toEqual([[0, 0, 0], 1]);
});

test('a new lockfile replaces its own packages and no others, but not before npm has succeeded', async () => {
  const { at, run, readOrigins } = makeCheckout();
  await run('./dev up');
  fs.mkdirSync(at('node_modules/@elastic/added'));
  fs.writeFileSync(at('package-lock.json'), 'second');
  for (const fault of ['fails', 'kills']) {
    expect((await run('./dev quote', fault)).code).not.toBe(0);
    expect(readOrigins()).toBe('first,first,none');
  }
  expect((await run('./dev quote')).code).toBe(0);
  expect(readOrigins()).toBe('second,second,none');
  expect(fs.readdirSync(at('node_modules')).join()).not.toContain('draft');
  expect(fs.readdirSync(at('node_modules/@elastic'))).toContain('added');
});

test('the packages of bun install stay as they are, even if outdated, and need no Node.js', async () => {
  const { at, run, readOrigins, countRuns } = makeCheckout();
  await run('npm ci');
  fs.rmSync(at('node_modules/.package-lock.json'));
  fs.writeFileSync(at('package-lock.json'), 'second');
  expect(await run('./dev quote')).toEqual({ code: 0, output: 'workshop\n', errors: '' });
  fs.rmSync(at('bin/node'));
  fs.symlinkSync(process.execPath, at('bin/bun'));
  fs.writeFileSync(at('node_modules/elysia/package.json'), '{"version":"0.1.0"}');
  const errors = expect.stringContaining('says: elysia. Run bun install');
  expect(await run('./dev test')).toEqual({ code: 0, output: 'workshop\n', errors });
  expect([readOrigins(), countRuns()]).toEqual(['first,first,first', 1]);
});

test('an installation for production stays as it is, also for ./dev through a link', async () => {
  const { at, run, countRuns } = makeCheckout();
  await run('npm ci');
  fs.rmSync(at('node_modules/@biomejs'), { recursive: true });
  fs.symlinkSync(Bun.which('readlink'), at('bin/readlink'));
  fs.symlinkSync('../dev', at('bin/linked'));
  expect(await run('linked test')).toMatchObject({ code: 0, output: 'cli\n' });
  expect(countRuns()).toBe(1);
});

test('the commands of docs/operate/systemd.md provide a Bun, without an install script', async () => {
  const { run, countRuns } = makeCheckout();
  const page = fs.readFileSync(join(root, 'docs/operate/systemd.md'), 'utf8');
  const line = /^npm ci .*--ignore-scripts.*/m.exec(page)?.[0] ?? '';
  for (const command of line.split(' && ')) expect(await run(command)).toMatchObject({ code: 0 });
  expect(await run('node_modules/.bin/bun --version')).toMatchObject({ output: `${Bun.version}\n` });
  expect(countRuns()).toBe(1);
});
