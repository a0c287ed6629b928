/** Follows the README and the store's guides, on an instance that `INSURANCE=off ./dev up` starts for this file. */
import { afterAll, beforeAll, describe, expect, test } from 'bun:test';
import { readdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { tryConnect } from '../../local/control.ts';
import { testElasticsearchVariable, toEndpoints } from '../../local/endpoints.ts';
import { nodeCountVariable, openInstance } from '../../local/instance.ts';
import { InstanceInUseError } from '../../local/start.ts';
import { stopInstance } from '../../local/stop.ts';
import { compiler, readSnippets } from '../clients/snippets.ts';
import { makeFolder } from '../support/at-end.ts';
import { patience } from '../support/patience.ts';
import { type Example, readExamples, readProgram } from './examples.ts';
import { expectNoStaleEdit, expectShownOutput, listExamples } from './follow.ts';
import { readPages, storeGuides } from './pages.ts';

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
async function startPlanbase(cleanup: AsyncDisposableStack): Promise<void> {
  const running = await tryConnect(instance.name);
  running?.close();
  if (running !== undefined) throw new InstanceInUseError(instance);
  const remove = () => stopInstance(instance, true, () => {});
  await remove();
  const up = Bun.spawn(['./dev', 'up', '--engines', 'packages'], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  cleanup.defer(async () => {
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

const toOwnInstance = (text: string) =>
  text
    .replaceAll('http://127.0.0.1:17480', url)
    .replaceAll('127.0.0.1:17481', `127.0.0.1:${instance.ports.issuer}`)
    .replaceAll('.planbase/dev/secrets', instance.secretFolder);

/** Returns a folder that stands in for the checkout, so that the files that the examples write are removed afterward. */
function makeCheckout(): string {
  const checkout = makeFolder();
  for (const name of ['dev', 'examples', 'node_modules', 'packages', 'test'])
    symlinkSync(resolve(name), join(checkout, name));
  return checkout;
}

/** Debian 12's Node.js is too old for Elasticsearch's client, so this adds the option that the guide names for Bun. */
function toBunCommand(program: string): string {
  const adapted = program
    .replace('{ Client }', '{ Client, HttpConnection }')
    .replace('new Client({', 'new Client({ Connection: HttpConnection,');
  return `TOKEN=$(./dev token) node_modules/.bin/bun - <<'JS'\n${adapted}JS\n`;
}

/** Elasticsearch answers the guide's request for Kibana. */
function readKibanaRequest(text: string): Example[] {
  const [, path, body] = /^GET (\S+)\n(.*)/s.exec(readProgram(text, 'http').program);
  const [node] = toEndpoints(instance, env).elasticsearchUrls;
  const toTypes = `jq -c '[.hits.hits[]._source.objectType] | sort'`;
  const commands = `curl -fsS '${node}/${path}' --json @- <<'JSON' | ${toTypes}\n${body}JSON\n`;
  return [{ commands, output: '["membercostshare","service"]\n' }];
}

/** The programs compile, find a plan, and change both plans. */
function readTypedPrograms(text: string): Example[] {
  const write = `cat > program.ts <<'TS'\n${readSnippets('ts', text)}TS\n`;
  const compile = `${compiler.map(Bun.$.escape).join(' ')} program.ts\n`;
  const readPlans = `curl -fsS -H "Authorization: Bearer $token" "${url}/v1/plans/example.com:"{cedar,willow}`;
  return [
    {
      commands: `${write}${compile}node_modules/.bin/bun program.ts\n`,
      output: 'Cedar Choice\nexample.com:cedar\n',
    },
    {
      commands: `${readPlans} | jq -c '[.issuer, .planCostShares.copay]'\n`,
      output: '["Forest Health",22]\n["Forest Health",40]\n',
    },
  ];
}

/** For pages with examples in other languages: returns those as commands, which run after the page's own. */
const readPrograms: Readonly<Record<string, (text: string) => Example[]>> = {
  'docs/store/eight-queries.md': readKibanaRequest,
  'docs/store/search.md': (text) => [
    { commands: toBunCommand(readProgram(text, 'js').program), output: 'Cedar Choice\n' },
  ],
  'docs/store/api.md': readTypedPrograms,
};

// The tutorial is last, because it ends with `./dev down`.
const paths = ['README.md', ...storeGuides, 'docs/store/api.md', 'docs/store/tutorial.md'];

// Both manuals create plans with the same IDs, so each needs an empty store.
for (const [manual, title] of [
  ['today', "today's manual"],
  ['released', "the last release's manual"],
]) {
  const pages = paths.map((path) => ({ path, page: readPages(path)[manual] })).filter(({ page }) => page);
  if (pages.length === 0) continue;
  const checkout = makeCheckout();

  describe(title, () => {
    const cleanup = new AsyncDisposableStack();
    beforeAll(() => startPlanbase(cleanup));
    afterAll(() => cleanup.disposeAsync());

    for (const { path, page } of pages) {
      test(`the examples of ${page.title} run as shown`, async () => {
        const read = (text: string) => [...readExamples(text), ...(readPrograms[path]?.(text) ?? [])];
        const examples = listExamples(page, (text) => read(toOwnInstance(text)));
        const folder = makeFolder();
        expectNoStaleEdit(page, await expectShownOutput(examples, { ...env, TMPDIR: folder }, checkout));
        expect(readdirSync(folder)).toEqual([]);
      });
    }
  });
}

test('the examples that are read include all of the README, and the outage of the tutorial', () => {
  const read = (path: string) => listExamples(readPages(path).today);
  expect(read('README.md')).toHaveLength(4);
  expect(
    read('docs/store/tutorial.md').some(({ commands }) => commands.includes('./dev kill rabbitmq')),
  ).toBe(true);
});
