/** Follows the README and the store's guides, on an instance that `INSURANCE=off ./dev up` starts for this file. */
import { expect, test } from 'bun:test';
import { readdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { tryConnect } from '../../local/control.ts';
import { testElasticsearchVariable, toEndpoints } from '../../local/endpoints.ts';
import { nodeCountVariable, openInstance } from '../../local/instance.ts';
import { InstanceInUseError } from '../../local/start.ts';
import { stopInstance } from '../../local/stop.ts';
import { readSnippets } from '../clients/snippets.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { patience } from '../support/patience.ts';
import { type Example, readExamples, readProgram, runExamples, toPattern } from './examples.ts';

const env = {
  ...process.env,
  ...patience,
  INSURANCE: 'off',
  PLANBASE_INSTANCE: 'test',
  [nodeCountVariable]: '1',
  // As for a reader, the node is its own. Nothing would remove its indices from another cluster.
  [testElasticsearchVariable]: '',
};
const instance = openInstance('test', env);
const url = `http://127.0.0.1:${instance.ports.api}`;

/** Not detached, so that the instance ends with this process, even if that is killed. */
async function startPlanbase(): Promise<void> {
  const running = await tryConnect(instance.name);
  running?.close();
  if (running !== undefined) throw new InstanceInUseError(instance);
  const remove = () => stopInstance(instance, true, () => {});
  await remove();
  const up = Bun.spawn(['./dev', 'up', '--engines', 'packages'], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  atEnd(async () => {
    up.kill('SIGINT');
    await up.exited;
    await remove();
  });
  const ready = Promise.withResolvers<void>();
  let output = '';
  const write = (text: string) => {
    output += text;
    if (output.includes('Ctrl-C')) ready.resolve();
  };
  // Reads to the end: `up` goes on to print the logs, and a full pipe would block it.
  const ended = up.stdout.pipeThrough(new TextDecoderStream()).pipeTo(new WritableStream({ write }));
  await Promise.race([ready.promise, ended]);
  expect(output).toContain('Ctrl-C');
}

await startPlanbase();

const readPage = async (path: string) =>
  (await Bun.file(path).text())
    .replaceAll('http://127.0.0.1:17480', url)
    .replaceAll('127.0.0.1:17481', `127.0.0.1:${instance.ports.issuer}`)
    .replaceAll('.planbase/dev/secrets', instance.secretFolder);

/** Stands in for the checkout, so that the files that the examples write are removed afterward. */
const checkout = makeFolder();
for (const name of ['dev', 'examples', 'node_modules', 'packages', 'test'])
  symlinkSync(resolve(name), join(checkout, name));

async function expectShownOutput(examples: readonly Example[]): Promise<void> {
  const folder = makeFolder();
  const { code, outputs } = await runExamples(examples, { ...env, TMPDIR: folder }, checkout);
  for (const [index, example] of examples.entries())
    expect(outputs[index], example.commands).toMatch(toPattern(example));
  expect(code).toBe(0);
  expect(readdirSync(folder)).toEqual([]);
}

/** Debian 12's Node.js is too old for Elasticsearch's client, so this adds the option that the guide names for Bun. */
function toBunCommand(program: string): string {
  const adapted = program
    .replace('{ Client }', '{ Client, HttpConnection }')
    .replace('new Client({', 'new Client({ Connection: HttpConnection,');
  return `TOKEN=$(./dev token) node_modules/.bin/bun - <<'JS'\n${adapted}JS\n`;
}

test('the README stores, finds, and changes a plan, and runs the eight queries, as shown', async () => {
  const examples = readExamples(await readPage('README.md'));
  expect(examples).toHaveLength(4);
  await expectShownOutput(examples);
});

const guides = ['eight-queries', 'model', 'import', 'search', 'edit', 'reads', 'changes'];

test.each(guides)('the commands of docs/store/%s.md run as shown', async (name) => {
  const examples = readExamples(await readPage(`docs/store/${name}.md`));
  expect(examples).not.toEqual([]);
  await expectShownOutput(examples);
});

test('the JavaScript program of docs/store/search.md finds its plan', async () => {
  const page = await readPage('docs/store/search.md');
  const [loadPlans] = readExamples(page);
  const { program } = readProgram(page, 'js');
  await expectShownOutput([loadPlans, { commands: toBunCommand(program), output: 'Cedar Choice\n' }]);
});

test('the commands of docs/store/api.md run as shown, and its programs find a plan and change both plans', async () => {
  await Bun.write(join(checkout, 'program.ts'), await readSnippets('ts'));
  const readPlans = `curl -fsS -H "Authorization: Bearer $token" "${url}/v1/plans/example.com:"{cedar,willow}`;
  await expectShownOutput([
    ...readExamples(await readPage('docs/store/api.md')),
    { commands: 'node_modules/.bin/bun program.ts\n', output: 'Cedar Choice\nexample.com:cedar\n' },
    {
      commands: `${readPlans} | jq -c '[.issuer, .planCostShares.copay]'\n`,
      output: '["Forest Health",22]\n["Forest Health",40]\n',
    },
  ]);
});

test("Elasticsearch answers the guide's request for Kibana", async () => {
  const [, path, body] = /^```http\nGET (\S+)\n(.*?)^```/ms.exec(
    await readPage('docs/store/eight-queries.md'),
  );
  const [node] = toEndpoints(instance, env).elasticsearchUrls;
  const headers = { 'content-type': 'application/json' };
  const { hits } = await (await fetch(`${node}/${path}`, { method: 'POST', headers, body })).json();
  expect(hits.hits.map((hit) => hit._source.objectType).sort()).toEqual(['membercostshare', 'service']);
});

// Last, because it ends with `./dev down`.
test('each command of the tutorial prints what the page shows', async () => {
  const examples = readExamples(await readPage('docs/store/tutorial.md'));
  expect(examples.some(({ commands }) => commands.includes('./dev kill rabbitmq'))).toBe(true);
  await expectShownOutput(examples);
});
