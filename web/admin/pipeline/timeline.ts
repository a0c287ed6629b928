/** A write's way from Redis to the search index, as bars and in words. */

import { findWriteRoute } from '../../../src/lib/write-route.ts';
import type { components } from '../../../src/routes/generated/types.ts';
import { toDuration } from './amounts.ts';
import { toMsBetween } from './reading.ts';

export type Indexing = components['schemas']['Indexing'];

const steps = [
  ['committed', 'Stored in Redis'],
  ['relayed', 'Relayed to RabbitMQ'],
  ['delivered', 'Delivered to a consumer'],
  ['indexed', 'Indexed in Elasticsearch'],
  ['searchable', 'Searchable'],
] as const;

export interface Bar {
  readonly label: string;
  readonly figure: string;
  readonly isLate?: boolean;
  /** Milliseconds since the commit; absent if the write has no time for this step. */
  readonly span?: readonly [fromMs: number, toMs: number];
}

/**
 * Returns a bar for each step, from the step before it.
 *
 * @param now by Redis' clock, like the timeline; undefined if it is unknown
 */
export function listBars(indexing: Indexing | undefined, now: string | undefined): Bar[] {
  const { committed } = indexing?.timeline ?? {};
  if (indexing === undefined || committed === undefined)
    return steps.map(([, label]) => ({ label, figure: indexing === undefined ? '–' : 'Unknown' }));
  const { timeline = {}, state } = indexing;
  const times = steps.map(([step]) => {
    const at = timeline[step];
    return at === undefined ? undefined : toMsBetween(committed, at);
  });
  const next = times.findLastIndex((ms) => ms !== undefined) + 1;
  return steps.map(([step, label], at) => {
    const toMs = times[at];
    // A relay that comes back announces a write that is already indexed.
    const fromMs = Math.max(
      0,
      ...times.slice(0, at).flatMap((ms) => (ms === undefined || ms > (toMs ?? ms) ? [] : ms)),
    );
    if (toMs !== undefined)
      return { label, span: [fromMs, toMs], figure: at === 0 ? 'Start' : `+${toDuration(toMs - fromMs)}` };
    if (at < next || state === 'searchable')
      return { label, figure: step === 'relayed' && at < next ? 'Skipped' : 'Unknown' };
    if (state === 'failed')
      return step === 'indexed' ? { label, figure: 'Rejected', isLate: true } : { label, figure: '–' };
    if (at > next) return { label, figure: '–' };
    if (now === undefined) return { label, figure: 'Unknown' };
    const nowMs = Math.max(toMsBetween(committed, now), fromMs);
    return { label, span: [fromMs, nowMs], figure: 'Waiting', isLate: true };
  });
}

/** @param subject such as "The test write" */
export function describeWrite(
  subject: string,
  indexing: Indexing,
  now: string | undefined,
): { readonly title: string; readonly note?: string | undefined } {
  const { state, reason, timeline = {} } = indexing;
  const { committed, searchable } = timeline;
  if (state === 'failed') return { title: `${subject} is saved, but the index rejected it`, note: reason };
  if (state === 'pending') {
    const waitedMs = committed === undefined || now === undefined ? 0 : toMsBetween(committed, now);
    return {
      title: `${subject} is saved, and ${waitedMs < 2_000 ? 'is not searchable yet' : `has waited ${toDuration(waitedMs)}`}`,
    };
  }
  if (committed === undefined || searchable === undefined) return { title: `${subject} is searchable` };
  const { isQueue, text } = findWriteRoute(timeline);
  return {
    title: `${subject} was searchable in ${toDuration(toMsBetween(committed, searchable))}`,
    note: isQueue ? undefined : text.charAt(0).toUpperCase() + text.slice(1),
  };
}
