import { dropGeneration } from '../../es/alias.ts';
import type { Indices } from '../../es/indices.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { readGenerations } from '../../store/indexing/generations.ts';
import { readRebuild } from '../../store/indexing/rebuild.ts';
import type { IndexDeps } from './external-writes.ts';

/** An index without a rebuild record in Redis is kept until this age, because it may be about to get the alias. */
const minAgeMs = 60_000;

/**
 * Removes unused generations (physical search indices), which remain if a process dies at the end of a rebuild.
 *
 * @param indices listed before this call, so that Redis knows by now what each of them is for
 */
export async function dropLeftovers({ store, search, logger }: IndexDeps, indices: Indices): Promise<void> {
  const { names } = search;
  for (const [index, { hasAlias, createdMs }] of indices) {
    if (hasAlias || !names.isGeneration(index)) continue;
    const id = index.slice(`${names.plans}-`.length);
    const rebuild = await failpoint('rebuild.read', () => readRebuild(store, id));
    const isNew = Date.now() - createdMs < minAgeMs;
    const mayBeNeeded = rebuild === undefined ? isNew : rebuild.runs;
    if (mayBeNeeded) continue;
    // Read the generations after the rebuild, because it may have just finished and made this index live.
    const used = await failpoint('rebuild.generations', () => readGenerations(store));
    if (used === undefined || used.live === index || used.next === index) continue;
    await failpoint('rebuild.drop', () => dropGeneration(search, index));
    logger.info({ index }, 'removed leftover generation');
  }
}
