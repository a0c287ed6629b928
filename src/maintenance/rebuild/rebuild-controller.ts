import type { Config } from '../../config.ts';
import { mappingHash } from '../../es/generation.ts';
import { IndexNotFoundError } from '../../es/index-not-found.ts';
import { MappingMismatchError, type Mappings } from '../../es/mappings.ts';
import { checkEveryMs, untilNext } from '../../lib/delay.ts';
import { toReason } from '../../lib/error-reason.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { withLease } from '../../lib/with-lease.ts';
import type { WorkGate } from '../../lib/work-gate.ts';
import { takeLease } from '../../store/indexing/changes.ts';
import { readGenerations } from '../../store/indexing/generations.ts';
import { newestGeneration } from '../../store/indexing/projection.ts';
import { abandonRebuild, type Rebuild, readRebuild, requestRebuild } from '../../store/indexing/rebuild.ts';
import { watchForDesertion } from './deserted-rebuild.ts';
import { isOwn, type RunStepsDeps, runSteps } from './rebuild-steps.ts';

/*
 * The controller runs the steps of a rebuild (`rebuild-steps.ts`). A rebuild copies all plans into a new physical
 * search index, called a generation, which then replaces the live one.
 *
 * Every search consumer has a controller, and only the one that holds the lease acts. It keeps no state: each step
 * follows from Redis and Elasticsearch alone, so after a SIGKILL another controller can continue. A process that was
 * frozen may still take one step after it has lost the lease. This is harmless, because Redis rejects steps of another
 * rebuild, and Elasticsearch rejects requests that name a missing index.
 *
 * A rebuild creates the index of one version of Planbase, so only controllers of that version run it. Any controller
 * can roll back an abandoned rebuild.
 *
 * This process must not index plans while the newest generation has another version's mapping. The controller then
 * closes `versionGate`, which pauses all indexing in this process. With `OUTDATED_INDEX=rebuild`, it also requests a
 * rebuild whenever such a generation becomes the newest, and abandons a rebuild whose version no longer runs
 * (`deserted-rebuild.ts`).
 */
/** Interval of the steps of a rebuild, and of checks while this process may not write. */
const stepEveryMs = 1_000;

interface ControllerDeps extends RunStepsDeps, Pick<Config, 'outdatedIndex' | 'sweepEveryMs'> {
  readonly mappings: Mappings;
  /** Names this process for the lease. */
  readonly name: string;
  /** How long the lease lasts after its last renewal. */
  readonly leaseMs: number;
  readonly versionGate: WorkGate;
}

/** Runs until the signal is aborted. Another process then continues the rebuild. */
export async function runRebuildController(deps: ControllerDeps, signal: AbortSignal): Promise<void> {
  const { store, logger, versionGate, name, leaseMs } = deps;
  const take = (ms: number) => failpoint('rebuild.lease', () => takeLease(store, 'rebuild', name, ms));
  const isDeserted = watchForDesertion(deps, stepEveryMs);
  let reported: string | undefined;
  let isRunning = false;
  while (!signal.aborted) {
    await untilNext(isRunning || !versionGate.isOpen ? stepEveryMs : checkEveryMs(deps), signal);
    try {
      const mismatch = await findMismatch(deps);
      // A missing index needs no rebuild: the index reconciler is about to create it.
      if (mismatch instanceof MappingMismatchError && mismatch.message !== reported) {
        logger.info({ reason: mismatch.message }, 'waiting for rebuild');
        if (deps.outdatedIndex === 'rebuild')
          await failpoint('rebuild.request', () => requestRebuild(store, mappingHash, 'OUTDATED_INDEX'));
      }
      reported = mismatch?.message;
      versionGate.set(mismatch === undefined);

      const rebuild = await failpoint('rebuild.read', () => readRebuild(store));
      isRunning = rebuild !== undefined;
      if (rebuild === undefined) continue;
      if (isOwn(rebuild)) {
        // Releases the lease afterwards, because the rebuild may need a controller of another version.
        await withLease({ take, leaseMs }, signal, (held) => runSteps(deps, rebuild, held));
      } else if (deps.outdatedIndex === 'rebuild' && (await isDeserted(rebuild))) {
        // A request for this version's rebuild had no effect while the other one existed, so it must be repeated.
        reported = undefined;
        await abandonDeserted(deps, rebuild);
      }
    } catch (error) {
      const reason = toReason(error);
      if (!signal.aborted) logger.warn({ reason }, 'rebuild step failed, retrying');
    }
  }
}

async function abandonDeserted({ store, logger }: ControllerDeps, { id }: Rebuild): Promise<void> {
  const reason = 'it belongs to another version of Planbase, of which no search consumer is running';
  if (await failpoint('rebuild.abandon', () => abandonRebuild(store, id, 'abandoned', reason)))
    logger.warn({ rebuild: id, reason }, 'deserted rebuild abandoned');
}

/** Returns why this process cannot write to the newest generation; undefined if it can. */
async function findMismatch({ store, mappings }: ControllerDeps): Promise<Error | undefined> {
  const generations = await failpoint('rebuild.generations', () => readGenerations(store));
  try {
    if (generations !== undefined) {
      await failpoint('rebuild.mapping', () => mappings.requireMatch(newestGeneration(generations)));
    }
    return undefined;
  } catch (error) {
    if (error instanceof MappingMismatchError || error instanceof IndexNotFoundError) return error;
    throw error;
  }
}
