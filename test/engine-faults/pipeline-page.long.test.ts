import { afterAll, expect, setDefaultTimeout, test } from 'bun:test';
import { startBrowser } from '../docs/browser.ts';
import { signIn } from '../explorer/page.ts';
import { expectGoodView } from '../support/good-view.ts';
import { ownsNodes, testWithOwnNodes } from '../support/own-nodes.ts';
import { waitMs } from '../support/own-planbase.ts';
import { api, authorize, call, control, instance, until } from '../support/planbase.ts';

setDefaultTimeout(5 * waitMs);

const org = `pipeline-${crypto.randomUUID()}.example`;
const browser = await startBrowser();
afterAll(() => browser.close());
const page = await browser.context.newPage();
page.setDefaultTimeout(waitMs);
const thrown: Error[] = [];
page.on('pageerror', (error) => thrown.push(error));
// The page is never loaded again.
await page.goto(`${api}/explore#view=pipeline`);
await signIn(page, org, true);

const untilTitle = (name: string) => page.getByRole('heading', { level: 1, name }).waitFor();
const allWell = 'Every change is saved and searchable.';

/** Sends a test write during a fault. The page must name the cause, and when the fault is over, delete the plan. */
async function expectNamed(cause: string, begin: () => Promise<unknown>, end: () => Promise<unknown>) {
  await untilTitle(allWell);
  try {
    await begin();
    await page.getByRole('button', { name: 'Send a test write' }).click();
    await untilTitle(cause);
    await expectGoodView(page);
  } finally {
    await end();
  }
  await page.getByText(/The test plan is deleted|No test plan is stored/).waitFor();
  await untilTitle(allWell);
  const headers = await authorize({ org });
  await until('the test plan is gone', waitMs, async () => {
    const listed = (await (await call('GET', '/v1/plans', { headers })).json()) as { items?: unknown[] };
    return listed.items?.length === 0;
  });
  expect(thrown).toEqual([]);
}

const expectStopped = (cause: string, parts: readonly string[]) =>
  expectNamed(
    cause,
    () => Promise.all(parts.map((part) => control.stop(part))),
    () => Promise.all(parts.map((part) => control.start(part))),
  );

test.each([
  ['The API is not answering', ['api']],
  ['Redis is unavailable', ['redis']],
  ['The relay is not announcing changes', ['relay']],
  ['RabbitMQ is unavailable', ['rabbitmq']],
  ['No search consumer is connected', ['search-consumer-1', 'search-consumer-2']],
  ['No history consumer is running', ['history-consumer']],
])('says "%s" while %j are stopped, and recovers', expectStopped);

testWithOwnNodes('says that Elasticsearch is down while all nodes are stopped, and recovers', () =>
  expectStopped('Elasticsearch is down', [...instance.nodes]),
);

test.if(ownsNodes && instance.nodes.length === 3)(
  'names one of three own nodes that is stopped, and recovers',
  () => expectStopped('Elasticsearch node es03 is down', ['es03']),
);

test.each([
  ['The API is not answering', 'api'],
  ['Redis is unavailable', 'redis'],
])('says "%s" while %s is frozen, and recovers', (cause, part) =>
  expectNamed(
    cause,
    () => control.kill(part, 'SIGSTOP'),
    () => control.kill(part, 'SIGCONT'),
  ),
);
