import { expect, test } from 'bun:test';
import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import manifest from '../package.json' with { type: 'json' };
import { example, handlers, writeFiles } from './library.ts';

const server = `import { Elysia } from 'elysia';
import { handlers } from './handlers.ts';
import { problems } from './routes/problems.ts';
import { createRoutes } from './routes/routes.ts';

const authenticate = (reader: string | null) => (reader === null ? undefined : { reader });
export const app = new Elysia().use(createRoutes(handlers, { title: 'Emma' }, { problems, authenticate }));
`;

const compilerOptions = {
  target: 'ESNext',
  module: 'Preserve',
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  allowImportingTsExtensions: true,
};

/** Runs npm in `folder`, with no other packages than those of the folder. Returns its output. */
async function npm(folder: string, ...args: string[]): Promise<string> {
  const path = process.env['PATH']?.split(':').filter((each) => !each.includes('node_modules'));
  const env = { ...process.env, PATH: path?.join(':') };
  const child = Bun.spawn(['npm', ...args], { cwd: folder, env, stdout: 'pipe', stderr: 'pipe' });
  const [output, errors] = await Promise.all([child.stdout.text(), child.stderr.text(), child.exited]);
  if (child.exitCode !== 0) throw new Error(`npm ${args.join(' ')} failed:\n${output}${errors}`);
  return output.trim();
}

test('the package installs from its tarball, and generates and serves an API', async () => {
  await using written = await writeFiles(new Map([['project/package.json', '{ "type": "module" }']]));
  const folder = join(written.folder, 'project');
  const tarball = await npm(join(example, '..'), 'pack', '--silent', '--pack-destination', written.folder);
  await npm(folder, 'install', '--no-audit', '--no-fund', join(written.folder, tarball));

  await cp(join(folder, 'node_modules', manifest.name, 'example'), folder, { recursive: true });
  expect(await npm(folder, 'exec', '--', 'openapi-elysia', 'generate', '--out', 'routes')).toBe(
    '11 files from openapi.yaml, 11 changed',
  );
  await writeFile(join(folder, 'handlers.ts'), handlers);
  await writeFile(join(folder, 'server.ts'), server);
  await writeFile(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['server.ts'] }));
  expect(await npm(folder, 'exec', '--', 'tsc', '-p', '.')).toBe('');

  const { app }: { app: { handle(request: Request): Promise<Response> } } = await import(
    join(folder, 'server.ts')
  );
  const call = (path: string, init?: RequestInit) =>
    app.handle(new Request(`http://library.example${path}`, init));
  const books = await call('/books?maxPrice=9.5');
  expect([books.status, books.headers.get('x-total')]).toEqual([200, '20']);
  expect(await books.json()).toEqual([{ isbn: '1', title: 'Emma' }]);
  const asText = await call('/books?maxPrice=9&tag=a&tag=b', { headers: { accept: 'text/csv' } });
  expect(await asText.text()).toBe('a,b');
  expect(await (await call('/books/12X/blurb')).text()).toBe('About 12X');
  expect((await call('/books/abc/blurb')).status).toBe(400);
  expect((await call('/books?maxPrice=9&limit=101')).status).toBe(400);
  const change = async (reader: string, body: object) => {
    const headers = { authorization: reader, 'content-type': 'application/json' };
    return (await call('/books/12X', { method: 'PATCH', headers, body: JSON.stringify(body) })).status;
  };
  expect(await change('Ada', { isbn: '12X', title: 'Emma' })).toBe(204);
  expect(await change('Bob', { isbn: '12X', title: 'Emma' })).toBe(404);
  expect(await change('Ada', { isbn: '12X' })).toBe(400);
}, 600_000);
