import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { openFolder } from './encoding.fixture.ts';
import { readEncoding } from './encoding.ts';

const { folder, run, write } = openFolder();

test('import refuses a sheet from a Mac with both remedies, and reads it with the option, which it does not save', async () => {
  await write('mac.csv', 'ID,Name,Year,Type,Deductible\rA,Ni\x96os Primero,2027,PPO,500\r');
  const args =
    'import mac.csv --org example.com --out out.ndjson --accept-columns --corrections columns.json'.split(
      ' ',
    );
  const { errors, code } = await run(...args);
  expect(code).toBe(1);
  expect(errors).toMatch(/Line 2 of mac.csv is not in UTF-8\..+"CSV UTF-8"/);
  expect(errors).toMatch(/--encoding windows-1252 +Ni–os\n +--encoding macintosh +Niños/);
  expect((await run(...args, '--encoding', 'macintosh')).code).toBe(0);
  expect(await Bun.file(join(folder, 'out.ndjson')).text()).toContain('"Niños Primero"');
  expect(await Bun.file(join(folder, 'columns.json')).text()).not.toContain('macintosh');
});

test('an encoding may have any of its standard names, and no other', () => {
  expect(['Latin1', 'mac', undefined].map(readEncoding)).toEqual(['windows-1252', 'macintosh', undefined]);
  expect(() => readEncoding('ansi')).toThrow('--encoding takes a name such as windows-1252');
});
