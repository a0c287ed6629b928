/** Finds the plans that may have lost a write, from those fields of the history that are cheap to read. */

import type { Engines } from '../../engines.ts';
import { refreshHistory } from '../../es/history-index.ts';
import { type Commit, readCommits, readHighestRevision } from '../../es/history-links.ts';
import { toId } from '../../keys.ts';
import { mapRedisErrors } from '../../store/errors.ts';
import { readHead } from '../../store/feed/exports.ts';
import { readGap } from '../../store/history-gap.ts';
import { readBirth } from '../../store/identity.ts';
import { readManyIndexing } from '../../store/reads.ts';
import { readStartTime } from '../../store/start-time.ts';
import { untilComplete } from '../backup/recover.ts';
import { Chain } from './chain.ts';
import { type Span, UncheckedSpans } from './unchecked.ts';

export interface Bounds {
  readonly head: number;
  readonly born: number;
  /** The store's newest revision (`head`), or a higher one in the history, which the store has lost. */
  readonly highest: number;
  /** The history may lack revisions up to this number. */
  readonly gap: number;
}

export interface Survey extends Bounds {
  readonly chain: Chain;
  /** The IDs of the plans that may have lost a write. All other plans have lost none. */
  readonly suspects: readonly string[];
}

/** Throws `Failure('unavailable')`. */
export async function readBounds({ store, search }: Engines): Promise<Bounds> {
  // Read the history before the head. Commits reach Redis first, so a new one then cannot seem to be above the head.
  await refreshHistory(search);
  const recorded = await readHighestRevision(search);
  const head = Number(await readHead(store));
  const born = Number(await readBirth(store));
  // Convert the time in milliseconds to a revision, which is a time in microseconds.
  const gap = ((await readGap(store)) ?? 0) * 1_000;
  return { head, born, highest: Math.max(head, recorded), gap };
}

/** Like `readBounds`, but also waits until the history has every commit up to the head. Throws `Failure`. */
export async function readCompleteBounds(engines: Engines, signal: AbortSignal): Promise<Bounds> {
  // Wait before reading, too, because the history index may not exist yet if Elasticsearch has lost its data.
  await untilComplete(engines.store, signal);
  const bounds = await readBounds(engines);
  await untilComplete(engines.store, signal);
  return bounds;
}

/** Builds the chain of commits (`chain.ts`) from the history above `after`. Throws `Failure('unavailable')`. */
export async function followChain(
  { search }: Pick<Engines, 'search'>,
  bounds: Omit<Bounds, 'gap'>,
  after: number,
  signal: AbortSignal,
  onCommit?: (commit: Commit, isOnChain: boolean, gapCount: number) => void,
): Promise<Chain> {
  const chain = new Chain(bounds);
  await refreshHistory(search);
  for await (const commits of readCommits(search, after, bounds.highest)) {
    signal.throwIfAborted();
    for (const commit of commits) {
      const isOnChain = chain.add(commit);
      onCommit?.(commit, isOnChain, chain.gapCount);
    }
  }
  return chain;
}

/** Follows the whole chain of commits, and lists the suspect plans. Throws `Failure('unavailable')`. */
export async function surveyHistory(engines: Engines, bounds: Bounds, signal: AbortSignal): Promise<Survey> {
  const suspects = new Set<string>();
  const newest = new Map<string, Commit & { readonly gapCount: number }>();
  const chain = await followChain(engines, bounds, 0, signal, (commit, isOnChain, gapCount) => {
    if (!newest.has(commit.plan)) newest.set(commit.plan, { ...commit, gapCount });
    // The commit that skipped this one may be missing from the history. Then only the links from each of the plan's
    // revisions to its predecessor (`base`) show the loss, so a plan with revisions on both sides of a gap is a
    // suspect.
    const spansGap = newest.get(commit.plan)?.gapCount !== gapCount;
    if (!isOnChain || spansGap) suspects.add(commit.plan);
  });
  const states = await readManyIndexing(engines.store, [...newest.keys()]);
  for (const { plan, revision, operation } of newest.values()) {
    const stored = states.get(plan)?.committed ?? 0;
    const isForgotten = stored === 0 && operation === 'delete';
    if (stored !== revision && !isForgotten) suspects.add(plan);
  }
  return { ...bounds, chain, suspects: [...new Set([...suspects].map(toId))].sort() };
}

/** Returns the spans of time whose lost writes the history may lack. Throws `Failure('unavailable')`. */
export async function findUnchecked(engines: Engines, bounds: Bounds, signal: AbortSignal): Promise<Span[]> {
  const [seconds, microseconds] = await mapRedisErrors(engines.store.redis.time());
  const now = Number(seconds) * 1_000_000 + Number(microseconds);
  const spans = new UncheckedSpans({ now, started: await readStartTime(engines.store), gap: bounds.gap });
  await followChain(engines, bounds, 0, signal, (commit, isOnChain) => spans.add({ ...commit, isOnChain }));
  return spans.list();
}
