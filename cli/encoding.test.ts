import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { makeFolder } from '../test/support/at-end.ts';
import { readEncoding } from './encoding.ts';

const folder = makeFolder();

async function run(...args: readonly string[]) {
  const child = Bun.spawn([process.execPath, 'cli/main.ts', ...args], {
    env: { ...process.env, DEV_CALLED_IN: folder },
    stdout: 'ignore',
    stderr: 'pipe',
  });
  return { errors: await child.stderr.text(), code: await child.exited };
}

const write = (name: string, text: string) => Bun.write(join(folder, name), Buffer.from(text, 'latin1'));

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

test.each([
  'census people.csv --effective 2027-01-01 --zip 77002 --out quote.xlsx',
  'renewals people.csv --year 2027 --out renewals.xlsx',
])('%s offers the option, and then reads the names', async (command) => {
  // The last column needs a decision, so the command ends after it has shown the values.
  await write('people.csv', 'Name,Age,ZIP,Tobacco,Tobacco\nNi\x96o,40,77002,Y,N\n');
  expect((await run(...command.split(' '))).errors).toMatch(/--encoding macintosh +Niño/);
  const { errors } = await run(...command.split(' '), '--encoding', 'macintosh');
  expect(errors).toMatch(/How people.csv was read[\s\S]+Niño/);
});

test('an encoding may have any of its standard names, and no other', () => {
  expect(['Latin1', 'mac', undefined].map(readEncoding)).toEqual(['windows-1252', 'macintosh', undefined]);
  expect(() => readEncoding('ansi')).toThrow('--encoding takes a name such as windows-1252');
});
