import { count } from '../../../src/lib/count.ts';
import { toClock, toNumber } from './amounts.ts';
import type { Pipeline, Reading } from './reading.ts';
import type { Trouble } from './trouble.ts';
import { describeSilence, listTroubles } from './troubles.ts';

export interface Conclusion {
  readonly title: string;
  readonly text: string;
  /** The gravest first; none if all is well. */
  readonly troubles: readonly Trouble[];
}

/** Says in one sentence how the pipeline is: its gravest trouble, or that all is well. */
export function conclude(reading: Reading): Conclusion {
  if ('cause' in reading) return fromTroubles(describeSilence(reading));
  const [gravest, ...others] = listTroubles(reading);
  return gravest
    ? fromTroubles(gravest, others)
    : { ...describeHealthyPipeline(reading.pipeline), troubles: [] };
}

function fromTroubles(gravest: Trouble, others: readonly Trouble[] = []): Conclusion {
  return { title: gravest.title, text: gravest.effect, troubles: [gravest, ...others] };
}

function describeHealthyPipeline(pipeline: Pipeline): Pick<Conclusion, 'title' | 'text'> {
  const { pending } = pipeline.search;
  const waiting =
    pending > 0
      ? `${count(pending, 'variant is', 'variants are')} waiting.`
      : 'Nothing is waiting to be indexed.';
  return {
    title:
      pending > 0
        ? 'Every change is saved, and search is catching up.'
        : 'Every change is saved and searchable.',
    text: `${waiting} ${describeIndex(pipeline)}`.trim(),
  };
}

function describeIndex({ rebuild, drift }: Pipeline): string {
  if (rebuild !== undefined)
    return `The index is being rebuilt, with ${toNumber(rebuild.plans.left)} of ${count(rebuild.plans.total, 'variant')} left.`;
  const isClean = drift !== undefined && drift.buckets + drift.documents + drift.behind === 0;
  return isClean ? `The index matched Redis when it was checked at ${toClock(drift.observedAt)}.` : '';
}
