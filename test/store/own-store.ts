import { beforeEach } from 'bun:test';
import type { Caller } from '../../src/store/caller.ts';
import { type CommitOutcome, type CommitRequest, commit } from '../../src/store/commit.ts';
import { acknowledge, ensureGroup, readNew } from '../../src/store/indexing/changes.ts';
import { readGenerations } from '../../src/store/indexing/generations.ts';
import { mark, type PlanSnapshot } from '../../src/store/indexing/projection.ts';
import { adoptGeneration, beginRebuild, requestRebuild } from '../../src/store/indexing/rebuild.ts';
import { readIndexing } from '../../src/store/reads.ts';
import { transact } from '../../src/store/transaction.ts';
import { startRedis } from '../support/redis.ts';
import { claim as claimPlans, readPlans } from '../support/store.ts';

export const everyone: Caller = { org: undefined, all: true };
export const callerOf = (org: string): Caller => ({ org, all: false });

type Fields<Operation> = Partial<Omit<Extract<CommitRequest, { operation: Operation }>, 'operation'>>;

/** What matters to a test of a write. `request` has defaults for the rest. */
export type Given = { readonly operation?: CommitRequest['operation'] } & Fields<'create'> &
  Fields<'replace' | 'patch' | 'check'>;

/** Makes a write of somebody with access to all organizations, by default of a plan without other objects. */
export function request(plan: string, given: Given): CommitRequest {
  const document = given.operation !== 'delete' && { org: 'o', objects: [plan], body: '{}' };
  return { plan, caller: everyone, actor: '', trace: '', ...document, ...given } as CommitRequest;
}

export function readRevision(outcome: CommitOutcome): string {
  if (outcome.outcome !== 'committed') throw new Error(`not committed: ${outcome.outcome}`);
  return outcome.revision;
}

/** Starts a Redis for a test file, which is emptied before each test. Returns functions that use it. */
export async function startStore(serverOptions: readonly string[] = []) {
  const redis = await startRedis(undefined, undefined, serverOptions);
  const { store } = redis;
  beforeEach(() => store.redis.flushall());

  const send = (plan: string, given: Given) => commit(store, request(plan, given), 5_000);
  /** Returns a function that returns the new revision, and throws unless the write succeeds. */
  const writer =
    (usual: Given) =>
    async (plan: string, given: Given = {}) =>
      readRevision(await send(plan, { ...usual, ...given }));
  return {
    redis,
    store,
    send,
    /** Sends a transaction. Each write is a plan and what matters about it; by default, it is a create. */
    transact(writes: readonly (readonly [string, Given?])[], more = {}) {
      const toWrite = ([plan, { operation = 'create', ifMatch = '*', base, ...given } = {}]) => {
        const document =
          operation === 'delete' ? undefined : { org: 'o', objects: [plan], body: '{}', ...given };
        return { operation, plan, ifMatch, base, document };
      };
      const author = { caller: everyone, actor: '', trace: '', statedByClient: { changeSet: 'set' } };
      return transact(
        store,
        { ...author, writes: writes.map(toWrite), optionalPlans: [], isDryRun: false, ...more },
        5_000,
      );
    },
    create: writer({ operation: 'create' }),
    replace: writer({ operation: 'replace', upsert: true }),
    remove: writer({ operation: 'delete', ifMatch: '*' }),
    /** Reads a plan like a consumer after a redelivery. */
    async read(plan: string): Promise<PlanSnapshot> {
      const [present] = await readPlans(store, [plan], true);
      if (present === undefined) throw new Error('nothing read');
      return present;
    },
    /** Marks plans as searchable with their current revision. */
    markPlans: async (...plans: readonly string[]) => mark(store, await readPlans(store, plans)),
    indexing: (plan: string) => readIndexing(store, everyone, plan),
    state: async (plan: string) => (await readIndexing(store, everyone, plan))?.state,
    /** Announces all changes, like the relay. */
    async relayAll() {
      await ensureGroup(store);
      await acknowledge(store, await readNew(store, store.redis, 'relay', 1_000, 10), performance.now());
    },
    /** Starts to fill the next generation. Returns the id of the rebuild. */
    async startRebuild(): Promise<string> {
      const { id } = await requestRebuild(store, 'mapping', 'somebody');
      if (!(await beginRebuild(store, id))) throw new Error('the rebuild has ended');
      return id;
    },
    /** Makes the generation of a rebuild live, as after a move of the alias. Returns false if it has ended. */
    async finishRebuild(id: string): Promise<boolean> {
      const { live = '' } = (await readGenerations(store)) ?? {};
      return adoptGeneration(store, live, `planbase-plans-${id}`);
    },
    /** Claims plans and marks them as written, until there are no more. Returns all of them. */
    async backfillAll(): Promise<string[]> {
      const filled: string[] = [];
      for (;;) {
        const { claim, plans } = await claimPlans(store, 250, 60_000);
        if (plans.length === 0) return filled;
        const written = (await readPlans(store, plans)).map((present) => ({ ...present, claim }));
        await mark(store, written);
        filled.push(...plans);
      }
    },
  };
}
