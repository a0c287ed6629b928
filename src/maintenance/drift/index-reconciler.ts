import type { Config } from '../../config.ts';
import { dropGeneration, moveAlias } from '../../es/alias.ts';
import type { Search } from '../../es/client.ts';
import { addCopies, dropCopies, isLost } from '../../es/copies.ts';
import { ensureGeneration, unhide } from '../../es/generation.ts';
import { forbidAutomaticIndices, type Indices, listAliased, listIndices } from '../../es/indices.ts';
import { checkEveryMs } from '../../lib/delay.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { forgetLost, type Known, noteLive, readKnown, replaceLive } from '../../store/indexing/index-loss.ts';
import { adoptGeneration } from '../../store/indexing/rebuild.ts';
import { requireOwn } from '../identity/store-identity.ts';
import type { IndexDeps } from './external-writes.ts';
import { type Holder, runUnderLease } from './lease.ts';
import { dropLeftovers } from './leftovers.ts';
import { reconcileHistory } from './reconcile-history.ts';

/*
 * The index reconciler restores indices that somebody has deleted in Elasticsearch. It identifies an index by its UUID,
 * so it also detects a replacement under the same name.
 *
 * - Live generation (the physical index that searches use): it is replaced by a new one, and consumers write all plans
 *   to it. Until a plan is there, it is pending and no revision of it counts as searchable. A running rebuild is
 *   abandoned.
 * - History: its index is created again, and gets all revisions that are still in the Redis stream of changes. Older
 *   ones are lost. The new UUID is stored first, so that another deletion is detected, and everything is written again.
 *
 * Only the search consumer that holds the lease reconciles. Each step follows from the state of Redis and Elasticsearch
 * alone, and Redis rejects steps that are based on stale state. So after a SIGKILL, any other process can continue.
 */
/** Maximum age of the state on which a step is based, in case the process was frozen. Longer than a request takes. */
const maxAgeMs = 30_000;
const maxFillingMs = 3_600_000;
/** Maximum number of consecutive steps in one round. */
const maxSteps = 8;

type ReconcilerDeps = IndexDeps & Pick<Config, 'dropReplicasAt' | 'indexShards' | 'sweepEveryMs'>;

/** Runs until the signal is aborted. */
export function runIndexReconciler(deps: ReconcilerDeps & Holder, signal: AbortSignal): Promise<void> {
  return runUnderLease(deps, { lease: 'indices', everyMs: checkEveryMs(deps) }, signal, async () => {
    if (await reconcileOnce(deps)) await reconcileIndices(deps);
  });
}

/** Restores missing indices, and the template that protects them. Throws if an engine fails. */
export async function reconcileIndices(deps: ReconcilerDeps): Promise<void> {
  await failpoint('indices.protect', () => forbidAutomaticIndices(deps.search));
  for (let i = 0; i < maxSteps; i++) if (!(await reconcileOnce(deps))) return;
}

/** Takes one step. Returns whether another may follow. */
async function reconcileOnce(deps: ReconcilerDeps): Promise<boolean> {
  const readAtMs = performance.now();
  const known = await failpoint('indices.readState', () => readKnown(deps.store));
  const indices = await failpoint('indices.list', () => listIndices(deps.search));
  const isFresh = () => performance.now() - readAtMs < maxAgeMs;
  // Redis is new, or has lost its data: `StoreIdentity` must set the id first.
  if (known.store === undefined) return false;
  requireOwn(deps.store, indices, known.store);
  if (await reconcileHistory(deps, known, known.store, indices)) return true;
  if (known.live === undefined) return nameFirstGeneration(deps, indices);
  // Drop lost generations before the new index is created, because the alias must not point to both.
  for (const lost of known.lost ?? []) {
    await failpoint('indices.drop', () => dropGeneration(deps.search, lost));
    await failpoint('indices.forgetLost', () => forgetLost(deps.store, lost));
  }
  const uuid = indices.get(known.live)?.uuid;
  if (known.liveUuid === 'new' && uuid === undefined) {
    if (isFresh()) await createLive(deps, known.live, known.store, indices);
    return true;
  }
  const other = findOtherAliased(deps.search, known, indices);
  // A rebuild has just moved the alias to its index. Leave the rest to the rebuild's controller.
  if (other !== undefined && other === known.next) return false;
  const isKnown = known.liveUuid !== undefined && known.liveUuid !== 'new';
  if (uuid === undefined || (isKnown && uuid !== known.liveUuid)) return restoreLive(deps, known, other);
  if (!isKnown) return failpoint('indices.noteLive', () => noteLive(deps.store, known, uuid));
  if (other !== undefined) return followAlias(deps, known.live, other);
  if (isFresh()) await repairAlias(deps, known, listAliased(indices));
  await dropLeftovers(deps, indices);
  return reconcileReplicas(deps, known, indices);
}

/**
 * Gives the live index its replicas once it has been filled, or when it is an hour old if writes never stop. With
 * `dropReplicasAt`, it removes them during a backlog. If the index loses a shard while it has no replicas, it is
 * replaced like a deleted one. Returns whether the index was replaced.
 */
async function reconcileReplicas(deps: ReconcilerDeps, known: Known, indices: Indices): Promise<boolean> {
  const { search, logger, dropReplicasAt } = deps;
  const { live = '', isComplete, pending } = known;
  const index = indices.get(live);
  if (index === undefined) return false;
  const { isFilling, copies, createdMs } = index;
  if (isFilling && (await failpoint('indices.health', () => isLost(search, live))))
    return restoreLive(deps, known, undefined);
  // Replicas return only below a tenth of the threshold (hysteresis), because adding them copies the whole index.
  const hasBacklog = dropReplicasAt > 0 && pending >= dropReplicasAt / 10;
  if (hasBacklog && pending >= dropReplicasAt) {
    if (await failpoint('indices.dropCopies', () => dropCopies(search, live)))
      logger.info({ live, pending }, 'index replicas dropped until the backlog ends');
  } else if (isFilling && !hasBacklog && (isComplete || Date.now() - createdMs > maxFillingMs)) {
    if (await failpoint('indices.copy', () => addCopies(search, live, copies)))
      logger.info({ live, copies }, 'index replicas added');
  }
  return false;
}

/** Names the first live generation. If generations exist already, Redis has lost its data, and they are dropped. */
async function nameFirstGeneration({ store, search, logger }: IndexDeps, indices: Indices): Promise<boolean> {
  const remains = [...indices.keys()].filter((index) => search.names.isGeneration(index));
  const live = await failpoint('indices.begin', () => replaceLive(store, {}, remains));
  if (remains.length > 0) logger.error({ live, remains }, 'redis lost its data, recreating search index');
  return true;
}

/**
 * Creates the live generation's index together with its alias, because consumers write to it at once, and then mark
 * those plans as searchable. Drops the index again if another generation has become live meanwhile.
 */
async function createLive(
  { store, search, indexShards: shards }: ReconcilerDeps,
  live: string,
  id: string,
  indices: Indices,
): Promise<void> {
  // An existing index of this name was auto-created by a write, without its mapping.
  if (indices.has(live)) await failpoint('indices.drop', () => dropGeneration(search, live));
  await failpoint('indices.create', () => ensureGeneration(search, { index: live, store: id, shards }));
  const now = await failpoint('indices.readState', () => readKnown(store));
  if (now.live !== live) await failpoint('indices.drop', () => dropGeneration(search, live));
}

/**
 * Returns the generation that has the alias instead of the live one, if there is one: a rebuild is about to finish, or
 * Redis was restored from a backup that is older than the last rebuild.
 */
function findOtherAliased(
  { names }: Search,
  { live, lost = [] }: Known,
  indices: Indices,
): string | undefined {
  const [only = '', ...more] = listAliased(indices);
  const isOther = only !== live && names.isGeneration(only) && !lost.includes(only);
  return isOther && more.length === 0 ? only : undefined;
}

/** Makes another generation live. Returns false if a rebuild is running, or the state has changed. */
async function adopt({ store, search }: IndexDeps, live: string, other: string): Promise<boolean> {
  await failpoint('rebuild.show', () => unhide(search, other));
  return failpoint('rebuild.adopt', () => adoptGeneration(store, live, other));
}

/** Replaces the missing live generation by the one that has the alias, or by a new one. */
async function restoreLive(deps: IndexDeps, known: Known, other: string | undefined): Promise<boolean> {
  const { live = '' } = known;
  if (other !== undefined && (await adopt(deps, live, other))) {
    deps.logger.warn({ live, adopted: other }, 'live index missing, adopted aliased generation');
    return true;
  }
  const made = await failpoint('indices.replaceLive', () => replaceLive(deps.store, known, [live]));
  if (made === undefined) return false;
  deps.logger.error({ lost: live, made }, 'live index deleted, recreating');
  return true;
}

async function followAlias(deps: IndexDeps, live: string, other: string): Promise<boolean> {
  if (!(await adopt(deps, live, other))) return false;
  deps.logger.warn({ live, adopted: other }, 'redis restored from backup, adopted aliased generation');
  return true;
}

/** Makes sure that the alias points only to the live generation. */
async function repairAlias(
  { store, search, logger }: IndexDeps,
  { live = '', next }: Known,
  aliased: readonly string[],
): Promise<void> {
  if (Bun.deepEquals(aliased, [live])) return;
  // A rebuild may have ended meanwhile.
  const now = await failpoint('indices.readState', () => readKnown(store));
  if (now.live !== live || now.next !== next) return;
  await failpoint('indices.alias', () => moveAlias(search, aliased, live));
  logger.warn({ live, from: aliased }, 'alias repaired');
}
