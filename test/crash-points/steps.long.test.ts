// First: the type checker blocks this process for seconds, in which no connection to the instance may be pending.
import './source.ts';
import { expect, setDefaultTimeout, test } from 'bun:test';
import { send, setIndex } from '../support/indices.ts';
import { type Entry, overtake, writeJournal } from '../support/journal.ts';
import { type Planbase, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { isStopped, type OwnRole } from '../support/role.ts';
import { type Case, cases, repairedLater } from './cases.ts';

/*
 * Each step is tested twice. First, a process is killed directly after it, which equals a crash before the next step.
 * Second, a process is frozen directly before it, with its data in memory, until Elasticsearch has forgotten deletes.
 * In a flow, each process continues from the state that the previous one has left. Before the frozen processes resume,
 * all at once, newer writes change the same plans. In the end, all data must be correct.
 *
 * A run takes an eighth of the cases: eight consecutive seeds take all.
 */
const seed = Number(process.env['PLANBASE_TEST_SEED'] ?? 0);
const parts = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 1 : 8;
const ways = ['kill after', 'freeze before'] as const;
type Way = (typeof ways)[number];

const flows = [
  ...Map.groupBy(
    cases
      .filter(({ role }) => role !== 'api')
      .flatMap((each, i) =>
        ways.filter((_, way) => (i + 2 * way + seed) % parts === 0).map((way) => ({ ...each, way })),
      ),
    ({ role, flow, way }) => `${way} each step of a ${role} (${flow})`,
  ),
];

/** Flows run at the same time, each on a Planbase that no other uses. */
const width = 3;
/** Time after which a refresh makes the index forget deletes. */
const gcDeletesMs = 500;

const waiting: ((planbase: Planbase) => void)[] = [];

const settings = {
  // After the failpoint the index accepts a document again, so it must not become a dead letter before.
  RETRY_DELAYS_MS: '1000,10000,60000',
  // Only the process under test repairs lost queues: it checks them when it connects.
  TOPOLOGY_CHECK_MS: '3600000',
  SWEEP_AFTER_MS: '1000',
  // The broker soon requeues the messages of a frozen process.
  BROKER_HEARTBEAT_S: '1',
  // The plans that a killed process has claimed are written one by one, which takes a second each on a busy machine.
  BATCH_PLANS: '20',
};

console.log(`Seed ${seed}: ${flows.reduce((sum, [, steps]) => sum + steps.length, 0)} cases.`);
const free = await Promise.all(Array.from({ length: width }, () => startPlanbase(settings)));
// A test includes the time until one is free.
setDefaultTimeout(3_600_000);

/** Runs `work` on a Planbase as soon as one is free. */
async function onFree(work: (planbase: Planbase) => Promise<void>): Promise<void> {
  const planbase = free.pop() ?? (await new Promise<Planbase>((resolve) => waiting.push(resolve)));
  try {
    await work(planbase);
  } finally {
    const next = waiting.shift();
    if (next === undefined) free.push(planbase);
    else next(planbase);
  }
}

/** Starts a process with a failpoint and writes plans until it is triggered. */
async function runToFailpoint(planbase: Planbase, { step, role, before, after }: Case, way: Way) {
  const undo = await before?.(planbase);
  const victim = planbase.launch(role, { FAILPOINT: `${way} ${step}` });
  let hasEnded = false;
  void victim.exited.then(() => {
    hasEnded = true;
  });
  try {
    const journal = await writeJournal(unique(), 12, 4, planbase.roles.api.url);
    await after?.(planbase, journal);
    await until(`a ${role} has reached the failpoint: ${way} ${step}`, waitMs, async () =>
      way === 'kill after' ? hasEnded : isStopped(victim.pid),
    );
    if (hasEnded) expect(await victim.exited).toBeUndefined();
    return { victim, journal };
  } catch (error) {
    console.error(`The last lines of the ${role}:`, victim.log().slice(-20));
    // Otherwise, the next case would run with this process.
    victim.signal('SIGKILL');
    throw error;
  } finally {
    await undo?.();
  }
}

/** Kills a process after each step. */
async function runKilled(planbase: Planbase, steps: readonly Case[]): Promise<Entry[]> {
  const journal: Entry[] = [];
  for (const each of steps) journal.push(...(await runToFailpoint(planbase, each, 'kill after')).journal);
  return journal;
}

/** Freezes a process before each step, changes the same plans through another process, and resumes all. */
async function runFrozen(planbase: Planbase, steps: readonly Case[], role: Case['role']): Promise<Entry[]> {
  const journal: Entry[] = [];
  const frozen: OwnRole[] = [];
  try {
    for (const each of steps) {
      const { victim, journal: written } = await runToFailpoint(planbase, each, 'freeze before');
      frozen.push(victim);
      journal.push(...written);
    }
    const successor = await planbase.start(role);
    journal.push(...(await overtake(journal, planbase.roles.api.url)));
    await untilIdle(planbase);
    await forgetDeletes(planbase);
    for (const process of frozen) process.signal('SIGCONT');
    await Promise.all(frozen.map(stopWhenReady));
    await successor.stop();
  } finally {
    for (const process of frozen) process.signal('SIGKILL');
  }
  return journal;
}

/** Before it is ready, a process does not handle SIGTERM. */
async function stopWhenReady(process: OwnRole): Promise<void> {
  await until('the process is ready', waitMs, async () => (await fetch(`${process.url}/readyz`)).ok);
  await process.stop();
  expect(await process.exited).toBe(0);
}

/** Makes the index forget all deletes, as it does after a minute by default. */
async function forgetDeletes({ names }: Planbase): Promise<void> {
  const restore = await setIndex(names.plans, { 'index.gc_deletes': `${gcDeletesMs}ms` });
  await Bun.sleep(2 * gcDeletesMs);
  await send('POST', `/${names.plans}/_refresh`);
  await restore();
}

async function untilIdle({ names, redis, untilAtRest }: Planbase): Promise<void> {
  await until('no rebuild is running, and the history has the whole stream', waitMs, async () => {
    const [rebuild, historyFrom] = await redis.store.redis.hmget(names.state, 'rebuild', 'historyFrom');
    return rebuild === null && historyFrom === null;
  });
  await untilAtRest();
}

for (const [name, steps] of flows) {
  const [{ role, flow, way }] = steps as [(typeof steps)[number]];
  test.concurrent(`Redis and the index end up consistent: ${name}: ${steps.map(({ step }) => step).join(', ')}`, () =>
    onFree(async (planbase) => {
      await planbase.roles[role].stop();
      const run = way === 'kill after' ? runKilled : runFrozen;
      const journal = await run(planbase, steps, role).finally(() => planbase.replace(role));
      await untilIdle(planbase);
      if (repairedLater.has(flow))
        await until('the index is repaired', waitMs, () => planbase.expectConsistent().then(() => true));
      await planbase.expectConsistent(journal);
    }));
}
