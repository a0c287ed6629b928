/** Follows the pages that a newcomer reads first, on an instance that `./dev up` starts for this file alone. */
import { expect, test } from 'bun:test';
import { readdirSync } from 'node:fs';
import { tryConnect } from '../../local/control.ts';
import { nodeCountVariable, openInstance } from '../../local/instance.ts';
import { InstanceInUseError } from '../../local/start.ts';
import { stopInstance } from '../../local/stop.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { type Example, readExamples, runExamples, toPattern } from './examples.ts';

const env = { ...process.env, PLANBASE_INSTANCE: 'test', [nodeCountVariable]: '1' };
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
  (await Bun.file(path).text()).replaceAll('http://127.0.0.1:17480', url);
const readme = await readPage('README.md');

async function expectShownOutput(examples: readonly Example[]): Promise<void> {
  const folder = makeFolder();
  const { code, outputs } = await runExamples(examples, { ...env, TMPDIR: folder });
  for (const [index, example] of examples.entries())
    expect(outputs[index], example.commands).toMatch(toPattern(example));
  expect(code).toBe(0);
  expect(readdirSync(folder)).toEqual([]);
}

test('the README writes, changes and finds a plan, and quotes a family, as shown', async () => {
  const examples = readExamples(readme);
  expect(examples).toHaveLength(2);
  await expectShownOutput(examples);
});

test.each(['search', 'import', 'edit'])('the commands of docs/store/%s.md run as shown', async (name) => {
  const page = await readPage(`docs/store/${name}.md`);
  const examples = readExamples(page.replaceAll(' my-', ` ${makeFolder()}/my-`));
  expect(examples).not.toEqual([]);
  await expectShownOutput(examples);
});

// Last, because it ends with `./dev down`.
test('each command of the tutorial prints what the page shows', async () => {
  const examples = readExamples(await readPage('docs/store/tutorial.md'));
  expect(examples.some(({ commands }) => commands.includes('./dev kill rabbitmq'))).toBe(true);
  await expectShownOutput(examples);
});
