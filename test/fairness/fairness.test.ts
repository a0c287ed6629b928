import { expect, test } from 'bun:test';
import { importAll } from '../support/imports.ts';
import { peakMiB, resetPeak } from '../support/memory.ts';
import { scrape } from '../support/metrics.ts';
import { newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { authorize, call, search, token, until } from '../support/planbase.ts';
import { largePlan, unique } from '../support/plans.ts';

const org = 'busy.example';
/** Plans of nearly the maximum size, and the services of each. */
const plans = 60;
const services = 250;
/** The number of services of a plan that is replaced by one with other objects, as fast as possible. */
const replacedServices = 999;
const exports = 8;
const countObjects = (services: number) => 2 + 3 * services;

// By default; writing a large plan takes longer than the short time of other tests.
const planbase = await startPlanbase({ SWEEP_AFTER_MS: '8000' });
const { names, roles } = planbase;
const { url: base } = roles.api;
const headers = await authorize({ org });

/** Calls `work` repeatedly until `isOver`. */
async function repeat(isOver: () => boolean, work: (turn: number) => Promise<unknown>): Promise<void> {
  for (let turn = 0; !isOver(); turn++) await work(turn);
}

/** Creates a small plan of another organization. Returns its id, and the duration in milliseconds. */
async function writeSmall(): Promise<readonly [string, number]> {
  const plan = newPlan();
  const beganMs = performance.now();
  expect((await call('POST', '/v1/plans', { base, body: plan })).status).toBe(201);
  return [plan.objectId, performance.now() - beganMs];
}

/** Lists the revisions of a new plan, for which the history must have it. Returns the duration in milliseconds. */
async function listRevisions(plan: string): Promise<number> {
  const token =
    (await call('GET', `/v1/plans/${plan}`, { base })).headers.get('etag')?.replaceAll('"', '') ?? '';
  const beganMs = performance.now();
  const listed = await call('GET', `/v1/plans/${plan}/revisions`, {
    base,
    headers: { 'change-token': token },
  });
  expect(listed.status).toBe(200);
  expect(((await listed.json()) as { items: object[] }).items).toHaveLength(1);
  return performance.now() - beganMs;
}

function quantile(values: readonly number[], share: number): string {
  const sorted = values.toSorted((a, b) => a - b);
  return `${sorted[Math.floor(share * (sorted.length - 1))]?.toFixed(1)} ms`;
}

const countLargeFound = async () => {
  const query = { bool: { filter: [{ term: { _org: org } }, { term: { relation: 'plan' } }] } };
  return (await search({ size: 0, track_total_hits: true, query }, names.plans)).total;
};

test('small writes neither fail nor wait for the backlog of a busy organization', async () => {
  const idle: number[] = [];
  for (let i = 0; i < 50; i++) idle.push((await writeSmall())[1]);
  await planbase.untilAtRest();

  // Without its consumer, the index has the whole backlog to catch up with.
  await roles['search-consumer'].stop();
  const measured = [
    // The peak varies from about 400 to 525 MiB between runs. Buffering the exports would add up to 480 MB.
    ['api', 600],
    ['relay', 256],
    ['history-consumer', 256],
  ] as const;
  for (const [role] of measured) resetPeak(roles[role].pid);
  const run = unique();
  async function* lines() {
    for (let i = 0; i < plans; i++)
      yield `${JSON.stringify(largePlan({ objectId: `${run}-${i}`, org, services, bytes: 1_000_000 }))}\n`;
  }
  let isOver = false;
  const replaced = `${run}-replaced`;
  const load = [
    importAll(`${base}/v1/imports`, await token({ org }), lines()).finally(() => {
      isOver = true;
    }),
    repeat(
      () => isOver,
      async (generation) => {
        const body = largePlan({ objectId: replaced, org, services: replacedServices, generation });
        const condition = generation === 0 ? { 'if-none-match': '*' } : { 'if-match': '*' };
        await call('PUT', `/v1/plans/${replaced}`, { base, body, headers: { ...headers, ...condition } });
      },
    ),
    ...Array.from({ length: exports }, () =>
      repeat(
        () => isOver,
        async () => (await call('GET', '/v1/exports', { base, headers })).arrayBuffer(),
      ),
    ),
  ];
  const small: (readonly [string, number])[] = [];
  const listedMs: number[] = [];
  await repeat(
    () => isOver,
    async () => {
      const written = await writeSmall();
      small.push(written);
      listedMs.push(await listRevisions(written[0]));
    },
  );
  const [imported] = await Promise.all(load);
  expect(imported).toHaveLength(plans);

  const consumer = await planbase.replace('search-consumer');
  await until('all small plans are searchable', waitMs, async () => {
    const states = await Promise.all(small.map(([plan]) => planbase.indexing(plan)));
    return states.every((state) => state === 'searchable');
  });
  const found = await countLargeFound();
  await planbase.untilAtRest();
  expect(await countLargeFound()).toBe(plans + 1);

  const needed = plans * countObjects(services) + countObjects(replacedServices) + small.length * 8;
  const written = (await scrape(consumer.url)).value('planbase_bulk_items_total') ?? 0;
  const peaks = [...measured, ['search-consumer', 256] as const].map(
    ([role, maxMiB]) => [role, Math.round(peakMiB(roles[role].pid)), maxMiB] as const,
  );
  const tookMs = small.map(([, ms]) => ms);
  console.log(
    [
      `${small.length} small writes: p50 ${quantile(tookMs, 0.5)}, p99 ${quantile(tookMs, 0.99)}`,
      `idle p50 ${quantile(idle, 0.5)}, p99 ${quantile(idle, 0.99)}`,
      `in the history after p50 ${quantile(listedMs, 0.5)}, p99 ${quantile(listedMs, 0.99)}`,
      `all searchable after ${found} of ${plans + 1} large plans`,
      `${written} documents written, ${needed} needed`,
      `peak memory in MiB: ${peaks.map(([role, mib]) => `${role} ${mib}`).join(', ')}`,
    ].join('; '),
  );
  expect(found).toBeLessThan(plans / 2);
  expect(written).toBeLessThan(2 * needed);
  for (const [role, mib, maxMiB] of peaks) expect([role, mib <= maxMiB]).toEqual([role, true]);
});
