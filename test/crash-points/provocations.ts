import { requestRepairs } from '../../src/store/indexing/repair.ts';
import { onChannel, requeue, send as sendMessage } from '../support/broker.ts';
import { readDefinition, rejectIndexContent, send, setIndex, writeDocument } from '../support/indices.ts';
import type { Entry } from '../support/journal.ts';
import { type Planbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';

/** Makes a process reach a step that normal writes do not reach. */
export interface Provocation {
  /** Runs before a process of the role starts. May return a function that reverts it after the failpoint. */
  before?(planbase: Planbase): Promise<(() => Promise<void>) | undefined>;
  /** Runs after plans were written, while the process is running. */
  after?(planbase: Planbase, journal: readonly Entry[]): Promise<void>;
}

type After = NonNullable<Provocation['after']>;

/** Waits until the pipeline is idle, because messages in flight would interfere with the provocation. */
export function whenIdle(provoke: After): After {
  return async (planbase, journal) => {
    await planbase.untilAtRest();
    await provoke(planbase, journal);
  };
}

export async function requestPlanRepairs({ redis }: Planbase, journal: readonly Entry[]): Promise<void> {
  await requestRepairs(redis.store, [...new Set(journal.map(({ plan }) => plan))]);
}

/** Makes the history reject all revisions. Afterwards, those that have failed are redriven. */
export async function rejectRevisions({ names, request }: Planbase): Promise<() => Promise<void>> {
  const accept = await rejectIndexContent(names.history);
  return async () => {
    await accept();
    await request('POST', '/v1/dead-letter-redrives?queue=history');
  };
}

/** Indexes each plan with a version above its revision, as if Redis had been restored from a backup. */
export async function indexNewerVersions(planbase: Planbase, journal: readonly Entry[]): Promise<void> {
  const newest = Math.max(...journal.map(({ revision }) => revision));
  for (const plan of new Set(journal.map(({ plan }) => plan))) {
    await put(planbase.names.plans, plan, newest + 60_000_000);
  }
  await requestPlanRepairs(planbase, journal);
}

/** Makes an index reject all writes, as on a full disk. */
export const blockWrites = (index: string) => setIndex(index, { 'index.blocks.write': true });

/** Makes the live index reject all writes until another process reports a pause. */
export function blockUntilPaused(): Provocation {
  // Flows on different Planbases use this provocation at the same time.
  const blocks = new Map<Planbase, { pausedBefore: readonly string[]; unblock(): Promise<void> }>();
  const listPaused = async (planbase: Planbase) =>
    (await planbase.pipeline()).pauses.map(({ process }) => process);
  return {
    async before(planbase) {
      const pausedBefore = await listPaused(planbase);
      const unblock = await blockWrites(planbase.names.plans);
      blocks.set(planbase, { pausedBefore, unblock });
      return unblock;
    },
    async after(planbase) {
      const { pausedBefore, unblock } = blocks.get(planbase);
      await until('a process is paused', waitMs, async () =>
        (await listPaused(planbase)).some((process) => !pausedBefore.includes(process)),
      );
      await unblock();
    },
  };
}

/** Deletes a queue. The reconciliation of the topology must restore it. */
export async function deleteQueue({ names, rabbitmqUrl }: Planbase): Promise<undefined> {
  await onChannel((channel) => channel.deleteQueue(names.queue('search.retry.60000')), rabbitmqUrl);
}

/** Sends a message for existing plans, and requeues it until consumers leave its plans to claims. */
export async function sendRequeuedMessage({ names, rabbitmqUrl, redis }: Planbase): Promise<undefined> {
  const found = await redis.store.redis.zrange(names.key('plans'), '0', '4');
  const changes = found.map((plan) => ({ plan, revision: '0', trace: '' }));
  const content = Buffer.from(JSON.stringify({ changes }));
  await sendMessage('search', content, { contentType: 'application/json' }, rabbitmqUrl);
  await requeue('search', 10, rabbitmqUrl);
}

/** Sends a message that consumers cannot parse, so that it becomes a dead letter. */
export async function sendInvalidMessage({ rabbitmqUrl }: Planbase): Promise<void> {
  await sendMessage('search', Buffer.from('invalid'), { messageId: unique() }, rabbitmqUrl);
}

/** Starts a rebuild unless one is running. */
export async function requestRebuild({ request }: Planbase): Promise<undefined> {
  const { status } = await request('POST', '/v1/index-rebuilds');
  if (status !== 202 && status !== 409) throw new Error(`a rebuild returned ${status}`);
}

/** Begins a rebuild that no process continues. Returns the name of its generation. */
async function beginRebuild(planbase: Planbase): Promise<string> {
  for (;;) {
    const generation = await planbase.redis.store.redis.hget(planbase.names.state, 'next');
    if (generation !== null) return generation;
    await requestRebuild(planbase);
    await planbase.launch('search-consumer', { FAILPOINT: 'kill after rebuild.begin' }).exited;
  }
}

/** Adds a document without a plan to the next generation. */
export async function addOrphanToNext(planbase: Planbase): Promise<undefined> {
  await put(await beginRebuild(planbase), `stray-${unique()}`, 1);
}

/** Removes the next generation during a rebuild. */
export async function removeNext(planbase: Planbase): Promise<undefined> {
  await send('DELETE', `/${await beginRebuild(planbase)}?ignore_unavailable=true`);
}

/** Removes the live index, unless that has happened already. */
export async function removeLiveIndex(planbase: Planbase): Promise<undefined> {
  await send('DELETE', `/${await planbase.index()}?ignore_unavailable=true`);
}

export async function removeHistory({ names }: Planbase): Promise<undefined> {
  await send('DELETE', `/${names.history}?ignore_unavailable=true`);
}

export async function removeAlias(planbase: Planbase): Promise<undefined> {
  // A repair may replace the index in between.
  await until('the alias is removed', waitMs, async () => {
    const actions = [{ remove: { index: await planbase.index(), alias: planbase.names.plans } }];
    await send('POST', '/_aliases', { actions });
    return true;
  });
}

/** Moves the alias to a new generation that Redis does not know, as if Redis had been restored after a rebuild. */
export async function moveAliasToCopy(planbase: Planbase): Promise<undefined> {
  const live = await planbase.index();
  const alias = planbase.names.plans;
  const { mappings, settings } = await readDefinition(live);
  const index = `${alias}-${Date.now()}`;
  await send('PUT', `/${index}`, { mappings, settings });
  await send('POST', '/_aliases', {
    actions: [{ remove: { index: live, alias } }, { add: { index, alias } }],
  });
}

/** Changes a document in a field that the checksums of anti-entropy do not include. */
export async function changeDocument({ names }: Planbase, journal: readonly Entry[]): Promise<void> {
  const plan = findPlan(journal);
  const place = `/${names.plans}/_update/${plan}?routing=${plan}&retry_on_conflict=10`;
  await send('POST', place, { doc: { planType: 'tampered' } });
}

/** Removes a document of a plan, which only checksums show. */
export async function removeDocument({ names }: Planbase, journal: readonly Entry[]): Promise<void> {
  const plan = findPlan(journal);
  await send('DELETE', `/${names.plans}/_doc/${plan}?routing=${plan}`);
}

function findPlan(journal: readonly Entry[]): string {
  const last = new Map(journal.map((entry) => [entry.plan, entry]));
  const existing = [...last.values()].find(({ text }) => text !== null);
  if (existing === undefined) throw new Error('the journal has only deleted plans');
  return existing.plan;
}

/**
 * Adds documents that belong to no plan, with a routing that no plan can have. One that arrives in the middle of a check
 * can be found by the checksums and repaired instead, so there are several, some checks apart.
 */
export async function addForeignDocument({ names }: Planbase): Promise<void> {
  const source = { relation: 'plan', revision: 1 };
  for (let count = 0; count < 4; count++) {
    await writeDocument(names.plans, { id: unique(), routing: `nobody\u0007${unique()}`, source });
    await Bun.sleep(1_300);
  }
}

async function put(index: string, plan: string, version: number): Promise<void> {
  const source = { objectId: plan, planId: plan, relation: 'plan', revision: version };
  await writeDocument(index, { id: plan, routing: plan, version, source });
}

/** Removes the live generation from Redis, as if Redis had lost its data. */
export async function forgetLiveIndex({ names, redis }: Planbase): Promise<undefined> {
  await redis.store.redis.hdel(names.state, 'live', 'liveUuid');
}
