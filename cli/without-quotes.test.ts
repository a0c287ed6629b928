/** Runs the programs in a copy of the sources that lacks the folder `quotes/`. */
import { expect, test } from 'bun:test';
import { cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../src/lib/terminal/program.ts';
import { makeFolder } from '../test/support/at-end.ts';
import { readEnd } from '../test/support/command.ts';

const copy = makeFolder();
const folders = ['add-on', 'cli', 'files', 'local', 'src', 'workshop'];
for (const path of [...folders, 'package.json', 'tsconfig.json'])
  cpSync(join(root, path), join(copy, path), { recursive: true });
for (const path of ['examples', 'node_modules', 'packages']) symlinkSync(join(root, path), join(copy, path));

function run(args: readonly string[], variables: Readonly<Record<string, string>> = {}) {
  const env = { XDG_DATA_HOME: join(copy, 'data'), ...variables };
  return readEnd(Bun.spawn([process.execPath, ...args], { cwd: copy, env, stderr: 'pipe' }));
}

const refusal = (subject: string) =>
  expect.stringContaining(`${subject} needs quotes, which are not installed.`);

test.each(['fetch 2027', 'fetch --help', 'help fetch'])(
  'without quotes, "%s" says that they are not installed',
  async (line) => {
    expect(await run(['cli/main.ts', ...line.split(' ')])).toEqual({
      code: 2,
      output: '',
      errors: refusal('The command fetch'),
    });
  },
);

test("without quotes, an insurer's index of drug lists is not read as plans", async () => {
  writeFileSync(join(copy, 'index.json'), '{"formulary_urls": ["https://insurer.example/drugs.json"]}');
  const args = ['import', 'index.json', '--org', 'insurer.example', '--out', 'plans.ndjson'];
  const { code, errors } = await run(['cli/main.ts', ...args]);
  expect(errors).toContain("index.json is an insurer's index.json, which only links to its files.");
  expect(code).toBe(1);
});

test('without quotes, a process refuses each of their settings', async () => {
  const variables = { INSURANCE: 'on', MARKET_BYTES: '0', FRAME_ORIGINS: 'https://partner.example' };
  const { code, errors } = await run(['src/main.ts', 'api'], variables);
  expect(code).toBe(1);
  for (const name of Object.keys(variables)) expect(errors).toEqual(refusal(`The setting ${name}`));
});

test('without quotes, a process accepts the values that ask nothing of them', async () => {
  const { errors } = await run(['src/main.ts', 'api'], {
    INSURANCE: 'off',
    MARKET_BYTES: '',
    FRAME_ORIGINS: 'none',
  });
  expect(errors).toContain('REDIS_URL is missing');
  expect(errors).not.toContain('quotes');
});

test('without quotes, up refuses INSURANCE=on before it starts an engine', async () => {
  // If the check is ever lost, the unknown kind of engines keeps this test from starting any.
  expect(await run(['cli/main.ts', 'up', '--engines', 'none'], { INSURANCE: 'on' })).toEqual({
    code: 1,
    output: '',
    errors: refusal('The setting INSURANCE'),
  });
});

test('without quotes, their operations and lists say so, and never advise INSURANCE=on', async () => {
  const program = `
    const { operations, findPricedPage } = (await import('./src/handlers/insurance-off.ts')).insuranceOff;
    for (const refuse of [...Object.values(operations), findPricedPage])
      await refuse().catch(({ message }) => console.log(message));`;
  const { output } = await run(['--eval', program]);
  expect(output.trim().split('\n')).toEqual([
    ...Array(5).fill(refusal('insurance-off: This operation')),
    refusal('insurance-off: A list by county or premium'),
  ]);
  expect(output).not.toContain('INSURANCE');
});

test('without quotes, the page of commands is not generated, because it would lose theirs', async () => {
  mkdirSync(join(copy, 'docs/reference'), { recursive: true });
  expect(await run(['workshop/write-commands.ts'])).toMatchObject({
    code: 0,
    errors: refusal('Generating it'),
  });
  expect(existsSync(join(copy, 'docs/reference/commands.md'))).toBe(false);
});
