import { expect, test } from 'bun:test';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { runCommand } from '../../local/run-command.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { everyKind } from '../support/custom.ts';
import { api, call, instance, token } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { readProgram } from '../tutorial/examples.ts';
import { readReleasedPage } from '../tutorial/pages.ts';
import { releases } from '../upgrade/releases.ts';
import { isInClone } from '../upgrade/unpack-service.ts';
import { structure } from './structure.ts';

const tools = process.env['OPENAPI_GENERATOR'];
if (tools === undefined)
  throw new Error('These tests need OpenAPI Generator: run them by ./dev test generated-clients.');

// Inside the project, so that the compiler of TypeScript finds its packages.
const top = makeFolder(join(instance.root, '.planbase'));

const jars = readdirSync(join(tools, 'jars')).map((name) => join(tools, 'jars', name));
const generator = jars.find((jar) => jar.includes('openapi-generator-cli')) ?? '';
const libraries = jars.filter((jar) => jar !== generator).join(delimiter);
const program = resolve('test/generated-clients/UseClient.java');
const javac = ['java', '-m', 'jdk.compiler/com.sun.tools.javac.Main', '-nowarn', '-cp', libraries];
const tsc = ['node', resolve('node_modules/@typescript/native/bin/tsc'), '--noEmit', '--strict'];
const goSettings = { GOPATH: join(tools, 'go'), GOFLAGS: '-modcacherw' };
const ofTypescript = ['--ignoreConfig', '--types', 'bun', '--target', 'ESNext', '--module', 'Preserve'];

/** By OpenAPI Generator's name of the language: options of the client, and a shell command that compiles it. */
const clients = {
  java: [
    'useSingleRequestParameter=true,containerDefaultToNull=true',
    [...javac, '-d', 'classes', '$(find src/main -name "*.java")'],
  ],
  go: ['enumClassPrefix=true', ['cp', resolve('workshop/tools/openapi-generator/go.*'), '. && go build .']],
  'typescript-fetch': ['', [...tsc, ...ofTypescript, 'index.ts']],
} as const;

async function build(language: keyof typeof clients, contract: string, folder: string): Promise<void> {
  const [options, compile] = clients[language];
  const generate = `java -jar ${generator} generate -i ${contract} -g ${language} -o ${folder}`;
  await runCommand([...generate.split(' '), `--additional-properties=${options}`], {});
  await runCommand(['sh', '-c', compile.join(' ')], { cwd: folder, env: goSettings });
}

test.each(Object.keys(clients))('a client in %s compiles', (language) =>
  build(language, 'openapi.yaml', join(top, language)),
);

test('the client in Java calls every operation', async () => {
  const env = {
    API_URL: api,
    TOKEN: await token({ scope: 'plans:read plans:write plans:admin' }),
    PLAN: JSON.stringify(planNumber(unique())),
  };
  const command = ['java', '-cp', `${libraries}${delimiter}${join(top, 'java/classes')}`, program];
  expect(await runCommand(command, { env })).toBe('every operation works\n');
});

/** By language: a program with a place for writing a plan back, and the command that runs it. */
const writers = {
  java: {
    file: 'UseCustom.java',
    command: ['java', '-cp', `${libraries}${delimiter}classes`],
  },
  go: {
    file: 'use_custom.go',
    command: ['go', 'run'],
  },
};

const guide = 'docs/store/api.md';

test.each(Object.keys(writers))(
  "the client in %s writes a plan back by the manual's recipe, with every kind of custom value and structure",
  (language) => expectWriteBack(language, join(top, language), readFileSync(guide, 'utf8')),
);

test.skipIf(!isInClone(releases.at(-1).commit)).each(Object.keys(writers))(
  "a client in %s that is generated from the last release's contract still writes a plan back",
  async (language) => {
    const folder = join(top, `released-${language}`);
    await build(language, `contracts/released/${releases.at(-1).commit}.yaml`, folder);
    await expectWriteBack(language, folder, readReleasedPage(guide));
  },
);

const fields = { ...everyKind, ...structure };

/**
 * @param folder where the compiled client is
 * @param page a page with the recipe for writing a plan back
 */
async function expectWriteBack(language: keyof typeof writers, folder: string, page: string): Promise<void> {
  const { file, command } = writers[language];
  const source = join(makeFolder(), file);
  writeFileSync(
    source,
    readFileSync(`test/generated-clients/${file}`, 'utf8').replace(
      '// WRITE BACK',
      readProgram(page, language).program,
    ),
  );
  const plan = { ...planNumber(unique()), custom: fields };
  Object.assign(plan.linkedPlanServices[0], { custom: fields });
  const path = `/v1/plans/${plan.objectId}`;
  await call('POST', '/v1/plans', { body: plan });
  atEnd(() => call('DELETE', path, { headers: { 'if-match': '*' } }));
  const env = { ...goSettings, API_URL: api, TOKEN: await token(), PLAN_ID: plan.objectId };
  await runCommand([...command, source], { cwd: folder, env });
  const { custom, linkedPlanServices } = await (await call('GET', path)).json();
  expect(custom).toEqual({ ...fields, added: ['text', 3, 0.1, true], addedItems: [{ share: 0.8 }] });
  expect(linkedPlanServices.map((service) => service.custom)).toEqual([fields, undefined]);
}
