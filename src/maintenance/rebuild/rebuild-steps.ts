import type { Config } from '../../config.ts';
import type { Engines } from '../../engines.ts';
import { dropGeneration, dropNext, moveAlias } from '../../es/alias.ts';
import { addCopies, defaultCopies, isLost } from '../../es/copies.ts';
import { ensureHidden, mappingHash, unhide } from '../../es/generation.ts';
import { listIndices } from '../../es/indices.ts';
import { failpoint } from '../../lib/failpoint.ts';
import type { Logger } from '../../lib/log.ts';
import { readStoreId } from '../../store/identity.ts';
import { readGenerations } from '../../store/indexing/generations.ts';
import {
  abandonRebuild,
  adoptGeneration,
  beginRebuild,
  clearRebuild,
  closeRebuild,
  type Rebuild,
} from '../../store/indexing/rebuild.ts';
import { isClean } from './check-generation.ts';

/** Dependencies of the steps. */
export interface RunStepsDeps extends Engines, Pick<Config, 'indexShards'> {
  readonly logger: Logger;
}

/**
 * The only failure after which `rollBack` requests another rebuild. The new index has no replicas until it is filled,
 * so losing a single node can destroy it.
 */
const lostNode =
  'an Elasticsearch node that held part of the new index was lost; another rebuild is starting';

/** Whether this version may continue the rebuild. Any version can roll it back, which needs no mapping. */
export function isOwn(rebuild: Rebuild): boolean {
  return rebuild.mapping === mappingHash || rebuild.abandoning;
}

/**
 * Runs the steps of a rebuild that are possible now. Throws if an engine fails or the signal is aborted. The next call,
 * by any process, continues.
 */
export async function runSteps(deps: RunStepsDeps, rebuild: Rebuild, signal: AbortSignal): Promise<void> {
  if (!rebuild.begun) return begin(deps, rebuild);
  const generations = await failpoint('rebuild.generations', () => readGenerations(deps.store));
  if (generations === undefined) return;
  const { live } = generations;
  if (rebuild.abandoning) return rollBack(deps, rebuild, live);

  const indices = await failpoint('rebuild.list', () => listIndices(deps.search));
  const next = indices.get(rebuild.generation);
  if (next?.uuid === undefined) return fail(deps, rebuild, `the new index ${rebuild.generation} was deleted`);
  // The alias was moved before, by a process that died, or before Redis was restored from a backup.
  if (next.hasAlias) return complete(deps, rebuild, live);
  if (next.isFilling && (await failpoint('rebuild.health', () => isLost(deps.search, rebuild.generation))))
    return fail(deps, rebuild, lostNode);
  const { rejections, tooManyRejections, left } = rebuild;
  if (tooManyRejections || (left === 0 && rejections.length > 0)) {
    const count = `${tooManyRejections ? 'more than ' : ''}${rejections.length}`;
    return fail(deps, rebuild, `the new index rejects ${count} plans that the live one accepts`);
  }
  if (left > 0) return;
  if (!rebuild.closed) {
    if (next.isFilling) {
      const wanted = indices.get(live)?.copies ?? defaultCopies;
      const isCopied = await failpoint('rebuild.copy', () =>
        addCopies(deps.search, rebuild.generation, wanted),
      );
      if (!isCopied) return;
    }
    const clean = await isClean(deps, rebuild, signal);
    if (clean === 'never') return fail(deps, rebuild, 'the audit found differences that repairs do not fix');
    if (!clean || !(await failpoint('rebuild.close', () => closeRebuild(deps.store, rebuild.id)))) return;
  }
  signal.throwIfAborted();
  await failpoint('rebuild.swapAlias', () => moveAlias(deps.search, [live], rebuild.generation));
  await complete(deps, rebuild, live);
}

/** Creates the new index, and only then tells consumers through Redis to write to it, or they would stall. */
async function begin(
  { store, search, logger, indexShards: shards }: RunStepsDeps,
  { id, generation }: Rebuild,
): Promise<void> {
  await failpoint('rebuild.create', async () => {
    const storeId = await readStoreId(store);
    // Without an id, Redis has lost its data, and the rebuild with it.
    if (storeId !== undefined) await ensureHidden(search, { index: generation, store: storeId, shards });
  });
  if (await failpoint('rebuild.begin', () => beginRebuild(store, id))) {
    logger.info({ rebuild: id, generation }, 'rebuild started');
  }
}

/**
 * Makes the new index live after the alias was moved, and drops the old one. The new index is unhidden first, so
 * searches across all indices briefly see both, rather than neither.
 */
async function complete(
  { store, search, logger }: RunStepsDeps,
  rebuild: Rebuild,
  old: string,
): Promise<void> {
  const { id, generation } = rebuild;
  await failpoint('rebuild.show', () => unhide(search, generation));
  if (!(await failpoint('rebuild.finish', () => adoptGeneration(store, old, generation)))) return;
  await failpoint('rebuild.drop', () => dropGeneration(search, old));
  logger.info({ rebuild: id, generation, old }, 'rebuild finished');
}

/**
 * Drops the index that the rebuild was filling. Redis has already recorded the end of the rebuild, so no process can
 * make that index live.
 */
async function rollBack(
  { store, search, logger }: RunStepsDeps,
  rebuild: Rebuild,
  live: string,
): Promise<void> {
  const { id, generation, reason } = rebuild;
  await failpoint('rebuild.drop', () => dropNext(search, live, generation));
  await failpoint('rebuild.clear', () => clearRebuild(store, id, reason === lostNode));
  logger.info({ rebuild: id, generation, reason }, 'rebuild ended without result');
}

async function fail({ store, logger }: RunStepsDeps, { id }: Rebuild, reason: string): Promise<void> {
  logger.error({ rebuild: id, reason }, 'rebuild failing');
  await failpoint('rebuild.abandon', () => abandonRebuild(store, id, 'failed', reason));
}
