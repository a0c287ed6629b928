import { longSeconds, shortSeconds, sizes } from './buckets.ts';
import type { Metrics } from './metrics.ts';

/** Measures the relay, which publishes changes from Redis to RabbitMQ. */
export type RelayMeter = ReturnType<typeof measureRelay>;

/** @param nowMs Redis' clock, by which revisions are numbered */
export function measureRelay(metrics: Metrics, nowMs: () => number) {
  const changes = metrics.counter(
    'planbase_relay_announced_total',
    'Changes that were published and confirmed.',
  );
  const size = metrics.histogram('planbase_relay_batch_changes', 'Changes published together.', sizes);
  const duration = metrics.histogram(
    'planbase_relay_announce_duration_seconds',
    'Time from publishing a batch to its last confirmation.',
    shortSeconds,
  );
  const lag = metrics.histogram(
    'planbase_relay_lag_seconds',
    'Time from the commit of a change to the confirmation of its message.',
    longSeconds,
  );
  const takenOver = metrics.counter(
    'planbase_relay_taken_over_total',
    'Changes taken over from a relay that had held them for too long.',
  );
  const trims = metrics.counter('planbase_stream_trimmed_total', 'Entries removed from the stream.');
  return {
    /** Records a batch that RabbitMQ confirmed after `seconds`. Its revisions are commit times in microseconds. */
    recordAnnounced(revisions: readonly string[], seconds: number) {
      changes.inc(revisions.length);
      size.observe(revisions.length);
      duration.observe(seconds);
      const now = nowMs();
      for (const revision of revisions) lag.observe(Math.max(now - Number(revision) / 1_000, 0) / 1_000);
    },
    /** Changes were taken over from another relay. */
    recordTakeover: (count: number) => takenOver.inc(count),
    /** Counts old entries that were removed from the Redis stream of changes. */
    recordTrimmed: (entries: number) => trims.inc(entries),
  };
}

export type SweeperMeter = ReturnType<typeof measureSweeper>;

export function measureSweeper(metrics: Metrics) {
  let leading = false;
  metrics.gauge('planbase_sweeper_leading', 'Whether this relay runs the sweeper: 1 or 0.', () =>
    Number(leading),
  );
  return {
    /** Returns whether this relay is the one that sweeps. */
    leading: () => leading,
    setSweeping(now: boolean) {
      leading = now;
    },
  };
}
