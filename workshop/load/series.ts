import { quantile } from '../../load/runner/statistics.ts';
import type { Point } from './points.ts';

/** The requests of one name. Lists have one value for each second since the first request of the run. */
export interface Series {
  readonly name: string;
  readonly requests: readonly number[];
  readonly failures: readonly number[];
  /** Milliseconds; NaN, which is null in JSON, in a second without requests. */
  readonly p50: readonly number[];
  readonly p99: readonly number[];
  /** Milliseconds for each of `percentiles`, over the whole run. */
  readonly distribution: readonly number[];
  readonly max: number;
}

export const percentiles = [50, 75, 90, 95, 99, 99.9, 99.99];

/** The requests of one second. */
interface Second {
  readonly tookMs: number[];
  failures: number;
}

/** Groups the requests of a run by name and second. */
export class Collector {
  readonly #names = new Map<string, Second[]>();
  #firstMs: number | undefined;
  /** Number of successful requests. */
  answered = 0;

  add({ metric, timeMs, value, tags }: Point): void {
    const isDuration = metric === 'http_req_duration';
    if (!isDuration && !(metric === 'http_req_failed' && value !== 0)) return;
    this.answered += isDuration ? 1 : -1;
    this.#firstMs ??= timeMs;
    const name = tags['name'] ?? 'other';
    const seconds = this.#names.get(name) ?? [];
    this.#names.set(name, seconds);
    const number = Math.max(0, Math.floor((timeMs - this.#firstMs) / 1_000));
    while (seconds.length <= number) seconds.push({ tookMs: [], failures: 0 });
    const second = seconds[number];
    if (isDuration) second?.tookMs.push(value);
    else if (second) second.failures += 1;
  }

  series(): Series[] {
    return [...this.#names].map(([name, seconds]) => {
      const all = seconds.flatMap(({ tookMs }) => tookMs);
      return {
        name,
        requests: seconds.map(({ tookMs }) => tookMs.length),
        failures: seconds.map(({ failures }) => failures),
        p50: seconds.map(({ tookMs }) => quantile(tookMs, 0.5)),
        p99: seconds.map(({ tookMs }) => quantile(tookMs, 0.99)),
        distribution: percentiles.map((percentile) => quantile(all, percentile / 100)),
        max: quantile(all, 1),
      };
    });
  }
}
