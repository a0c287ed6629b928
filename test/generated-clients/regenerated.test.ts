/** A change that is harmless on the wire, such as wrapping a schema in `anyOf`, can still rename a generated type. */
import { expect, test } from 'bun:test';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../local/run-command.ts';
import { listExceptions, matchExceptions } from '../contract/exceptions.ts';
import { makeFolder } from '../support/at-end.ts';
import { releases } from '../upgrade/releases.ts';

const tools = process.env['OPENAPI_GENERATOR'];
if (tools === undefined)
  throw new Error('These tests need OpenAPI Generator: run them by ./dev test generated-clients.');

const jar = readdirSync(join(tools, 'jars')).find((name) => name.startsWith('openapi-generator-cli'));

/** The options that the manual advises, and the lines that declare something public. */
const languages = {
  go: {
    options: 'enumClassPrefix=true',
    declaration: /^(func (\(.+?\) )?[A-Z]|type [A-Z]|\t[A-Z]\w* [\w*[]).*/gm,
  },
  java: { options: 'useSingleRequestParameter=true', declaration: /^ *(public .*|[A-Z_\d]+\(".*"\))/gm },
};

async function listDeclarations(contract: string, language: keyof typeof languages): Promise<Set<string>> {
  const { options, declaration } = languages[language];
  const folder = makeFolder();
  const generate = ['java', '-XX:TieredStopAtLevel=1', '-jar', join(tools, 'jars', jar), 'generate'];
  const settings = [
    `--additional-properties=${options}`,
    '--global-property=apiTests=false,modelTests=false,apiDocs=false,modelDocs=false',
  ];
  await runCommand([...generate, '-i', contract, '-g', language, '-o', folder, ...settings], {});
  const read = (path: string) => readFileSync(join(folder, path), 'utf8').match(declaration) ?? [];
  const files = [...new Bun.Glob(`**/*.${language}`).scanSync(folder)];
  // Go's tags and values such as the version are no part of a type.
  return new Set(
    files.flatMap((path) => read(path).map((line) => `${path}: ${line.split(/`| = /)[0].trim()}`)),
  );
}

test('regenerated clients in Go and Java declare all that the last release’s did, apart from the exceptions', async () => {
  const gone: string[] = [];
  for (const language of ['go', 'java'] as const) {
    const released = await listDeclarations(`contracts/released/${releases.at(-1).commit}.yaml`, language);
    expect([...released].join()).toContain('ExistsClauseField');
    gone.push(...released.difference(await listDeclarations('openapi.yaml', language)));
  }
  const explains = (pattern: string, declaration: string) => new RegExp(pattern).test(declaration);
  expect(matchExceptions(gone, listExceptions('declarations'), explains)).toEqual({
    unexplained: [],
    stale: [],
  });
});
