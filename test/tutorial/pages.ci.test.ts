/** Follows the pages that a newcomer reads first, on an instance that `./dev up` starts for this file alone. */
import { expect, test } from 'bun:test';
import { readdirSync } from 'node:fs';
import { JSONC } from 'bun';
import { call } from '../../local/api.ts';
import { tryConnect } from '../../local/control.ts';
import { nodeCountVariable, openInstance } from '../../local/instance.ts';
import { InstanceInUseError } from '../../local/start.ts';
import { stopInstance } from '../../local/stop.ts';
import { fetchToken } from '../../local/token.ts';
import { toMoney } from '../../src/insurance/rules/care/cost-sharing.ts';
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
const api = { url, token: await fetchToken(instance, env) };

const readPage = async (path: string) =>
  (await Bun.file(path).text()).replaceAll('http://127.0.0.1:17480', url);
const readme = await readPage('README.md');
const plansPage = await readPage('docs/rules/plans.md');

async function expectShownOutput(examples: readonly Example[]): Promise<void> {
  const folder = makeFolder();
  const { code, outputs } = await runExamples(examples, { ...env, TMPDIR: folder });
  for (const [index, example] of examples.entries())
    expect(outputs[index], example.commands).toMatch(toPattern(example));
  expect(code).toBe(0);
  expect(readdirSync(folder)).toEqual([]);
}

/** Returns the last cell of each row of the table whose header begins with this cell. */
function readLastColumn(page: string, header: string): string[] {
  const table = page.split('\n\n').find((paragraph) => paragraph.startsWith(`| ${header} |`)) ?? '';
  const rows = table.split('\n').slice(2);
  return rows.map((row) => row.split('|').at(-2)?.trim() ?? '');
}

const annotated = JSONC.parse(/^```jsonc\n(.*?)^```/ms.exec(plansPage)?.[1] ?? '');
const readPlan = async (objectId: string) =>
  JSON.parse((await call(api, 'GET', `/v1/plans/${objectId}`)).text);
const stored = await readPlan(annotated.objectId);

test('the README writes, changes and finds a plan, and quotes a family, as shown', async () => {
  const examples = readExamples(readme);
  expect(examples).toHaveLength(2);
  await expectShownOutput(examples);
});

test('the annotated plan is valid, and a part of an example plan', async () => {
  expect(await call(api, 'POST', '/v1/plans?isDryRun=true', { body: annotated })).toMatchObject({
    status: 200,
  });
  const codes = annotated.benefits.map(({ code }) => code);
  const benefits = codes.map((code) => stored.benefits.find((benefit) => benefit.code === code));
  const [{ counties }] = annotated.premiums;
  expect(stored.premiums[0].counties).toEqual(expect.arrayContaining(counties));
  expect({ ...stored, benefits, premiums: [{ ...stored.premiums[0], counties }] }).toMatchObject(annotated);
});

test('the steps from ZIP code to tax credit have the figures of a quote', async () => {
  const body = { zipCode: '77004', income: 38_000, people: [{ age: 34 }, { age: 8 }, { age: 5 }] };
  const answer = await call(api, 'POST', '/v1/quotes', { body });
  const { county, countyName, people, subsidy, items } = JSON.parse(answer.text);
  const item = items.find(({ objectId }) => objectId === annotated.objectId);
  const rates = stored.premiums.find(({ counties }) => counties.includes(county));
  const benchmark = await readPlan(subsidy.benchmarkPlan);
  const benchmarkPremium = items.find(({ planName }) => planName === benchmark.planName).premium;
  expect(people.map(({ isQuoted }) => isQuoted)).toEqual([true, false, false]);
  expect(readLastColumn(plansPage, 'Step')).toEqual([
    `${countyName} (${county})`,
    `Rating area ${rates.ratingArea}`,
    `${subsidy.povertyPercent}% of ${toMoney(subsidy.povertyLine)}`,
    'Both children are left out',
    toMoney(item.premium),
    `${subsidy.applicablePercentage}%, or ${toMoney(subsidy.monthlyContribution)} a month`,
    `${benchmark.planName}: ${toMoney(benchmarkPremium)} × ${benchmark.ehbShare} = ${toMoney(subsidy.benchmark)}`,
    toMoney(subsidy.credit),
    toMoney(item.netPremium),
    item.variantLabel,
  ]);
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
