import { expect, test } from 'bun:test';
import { readdirSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { runCommand } from '../../local/run-command.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { everyKind } from '../support/custom.ts';
import { api, call, instance, token } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';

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
    [...javac, '-d', 'classes', program, '$(find src/main -name "*.java")'],
  ],
  go: ['enumClassPrefix=true', ['cp', resolve('workshop/tools/openapi-generator/go.*'), '. && go build .']],
  'typescript-fetch': ['', [...tsc, ...ofTypescript, 'index.ts']],
} as const;

test.each(Object.entries(clients))('a client in %s compiles', async (language, [options, compile]) => {
  const folder = join(top, language);
  const generate = `java -jar ${generator} generate -i openapi.yaml -g ${language} -o ${folder}`;
  await runCommand([...generate.split(' '), `--additional-properties=${options}`], {});
  await runCommand(['sh', '-c', compile.join(' ')], { cwd: folder, env: goSettings });
});

test('the client in Java calls every operation', async () => {
  const env = {
    API_URL: api,
    TOKEN: await token({ scope: 'plans:read plans:write plans:admin' }),
    PLAN: JSON.stringify(planNumber(unique())),
  };
  const command = ['java', '-cp', `${libraries}${delimiter}${join(top, 'java/classes')}`, 'UseClient'];
  expect(await runCommand(command, { env })).toBe('every operation works\n');
});

test.each([
  [
    'java',
    ['java', '-cp', `${libraries}${delimiter}classes`, resolve('test/generated-clients/UseCustom.java')],
  ],
  ['go', ['go', 'run', resolve('test/generated-clients/use_custom.go')]],
])('the client in %s reads and writes every kind of custom value', async (language, command) => {
  const plan = { ...planNumber(unique()), custom: everyKind };
  Object.assign(plan.linkedPlanServices[0], { custom: everyKind });
  const path = `/v1/plans/${plan.objectId}`;
  await call('POST', '/v1/plans', { body: plan });
  atEnd(() => call('DELETE', path, { headers: { 'if-match': '*' } }));
  const env = { ...goSettings, API_URL: api, TOKEN: await token(), PLAN_ID: plan.objectId };
  await runCommand(command, { cwd: join(top, language), env });
  const { custom, linkedPlanServices } = await (await call('GET', path)).json();
  expect(custom).toEqual({ ...everyKind, added: ['text', 3, 0.1, true] });
  expect(linkedPlanServices.map((service) => service.custom)).toEqual([everyKind, undefined]);
});
