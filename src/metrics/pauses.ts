import type { Metrics } from './metrics.ts';

/** Measures how often and how long each part of a process pauses because a dependency fails. */
export type PauseMeter = ReturnType<typeof measurePauses>;

/** Measures the pauses of one part. */
export interface PartMeter {
  begin(): void;
  end(): void;
}

interface Part {
  pauses: number;
  /** Duration of the pauses that have ended. */
  pausedMs: number;
  /** Start of the current pause by `performance.now()`; undefined while there is none. */
  sinceMs: number | undefined;
}

export function measurePauses(metrics: Metrics) {
  const parts = new Map<string, Part>();
  const each = (of: (part: Part) => number) => () =>
    [...parts].map(([part, state]) => [{ part }, of(state)] as const);
  const pausedMs = ({ pausedMs, sinceMs }: Part) =>
    pausedMs + (sinceMs === undefined ? 0 : performance.now() - sinceMs);
  metrics.gauge(
    'planbase_paused',
    'Whether a part of the process is paused because a dependency fails: 1 or 0.',
    each(({ sinceMs }) => Number(sinceMs !== undefined)),
  );
  metrics.counted(
    'planbase_pauses_total',
    'Pauses of a part of the process because a dependency failed.',
    each(({ pauses }) => pauses),
  );
  metrics.counted(
    'planbase_paused_seconds_total',
    'Total duration of these pauses, including the current one.',
    each((part) => pausedMs(part) / 1_000),
  );
  return {
    /** Registers a part, so that it is reported before its first pause. */
    part(name: string): PartMeter {
      const part = parts.get(name) ?? { pauses: 0, pausedMs: 0, sinceMs: undefined };
      parts.set(name, part);
      return {
        begin() {
          if (part.sinceMs !== undefined) return;
          part.pauses += 1;
          part.sinceMs = performance.now();
        },
        end() {
          part.pausedMs = pausedMs(part);
          part.sinceMs = undefined;
        },
      };
    },
  };
}
