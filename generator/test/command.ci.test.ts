import { expect, test } from 'bun:test';
import { appendFile, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import project from '../../package.json' with { type: 'json' };
import manifest from '../package.json' with { type: 'json' };
import { contract, example, writeFiles } from './library.ts';

/** Runs `openapi-elysia generate` in `folder`. */
async function run(folder: string, ...args: string[]): Promise<{ code: number; output: string }> {
  const command = [process.execPath, join(example, '../main.ts'), 'generate', ...args];
  const child = Bun.spawn(command, { cwd: folder, stdout: 'pipe', stderr: 'pipe' });
  const output = (await new Response(child.stdout).text()) + (await new Response(child.stderr).text());
  return { code: await child.exited, output };
}

async function readAll(folder: string): Promise<Map<string, string>> {
  const names = (await readdir(folder, { recursive: true })).filter((name) => /\.\w+$/.test(name)).sort();
  return new Map(
    await Promise.all(names.map(async (name) => [name, await readFile(join(folder, name), 'utf8')] as const)),
  );
}

const options = ['--out', 'a', '--index-out', 'b', '--messages-out', 'c'];

test('--check lists missing, changed and obsolete files, and a new run gives identical ones', async () => {
  await using written = await writeFiles(new Map([['openapi.yaml', contract]]));
  const { folder } = written;
  expect(await run(folder, ...options)).toEqual({
    code: 0,
    output: '18 files from openapi.yaml, 18 changed\n',
  });
  const files = await readAll(folder);
  await writeFile(join(folder, 'a/mine.ts'), 'export {};\n');
  await appendFile(join(folder, 'a/problems.ts'), '// changed by hand\n');
  await rename(join(folder, 'a/types.ts'), join(folder, 'a/old.ts'));
  const { code, output } = await run(folder, ...options, '--check');
  expect(code).toBe(1);
  expect(output.match(/^a\/\w+\.ts/gm)).toEqual(['a/old.ts', 'a/problems.ts', 'a/types.ts']);

  expect((await run(folder, ...options)).output).toBe('18 files from openapi.yaml, 3 changed\n');
  expect([...(await readAll(folder))]).toEqual([...files.set('a/mine.ts', 'export {};\n')].sort());
});

test('reports invalid arguments, contracts and configurations', async () => {
  await using written = await writeFiles(new Map([['old.yaml', 'openapi: 3.0.0\n']]));
  const { folder } = written;
  expect((await run(folder, '--help')).output).toStartWith('Usage: openapi-elysia generate');
  expect(await run(folder)).toEqual({ code: 1, output: 'The option --out DIR is required.\n' });
  expect(await run(folder, '--out', 'a')).toEqual({ code: 1, output: 'openapi.yaml: cannot be read.\n' });
  const { output } = await run(folder, 'old.yaml', '--out', 'a');
  expect(output).toStartWith('old.yaml:1:1: openapi 3.0.0: only OpenAPI 3.1 is supported');
  await writeFile(join(folder, 'openapi-elysia.json'), '{ "outt": "a" }');
  expect((await run(folder)).output).toBe('openapi-elysia.json: unknown option outt.\n');
});

test('the package depends on the versions that the project uses', () => {
  const { dependencies, devDependencies, optionalDependencies } = project;
  const tested: Readonly<Record<string, string>> = {
    ...dependencies,
    ...devDependencies,
    ...optionalDependencies,
  };
  for (const [name, version] of Object.entries(manifest.dependencies)) expect(tested[name]).toBe(version);
  for (const [name, range] of Object.entries(manifest.peerDependencies))
    expect(range).toBe(`^${tested[name]}`);
});
