import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { createGunzip } from 'node:zlib';

/** A value of a metric, as written by `k6 run --out json=FILE.gz` and the built-in runner. */
export interface Point {
  readonly metric: string;
  readonly timeMs: number;
  readonly value: number;
  readonly tags: Readonly<Record<string, string>>;
  readonly metadata: Readonly<Record<string, string>>;
}

/** Reads the points of a file and skips lines of other types. */
export async function* readPoints(path: string): AsyncGenerator<Point> {
  const input = createReadStream(path).pipe(createGunzip());
  for await (const line of createInterface({ input })) {
    // k6's own format: https://grafana.com/docs/k6/latest/results-output/real-time/json/
    const { type, metric, data } = JSON.parse(line) as {
      type: string;
      metric: string;
      data: { time: string; value: number; tags?: Point['tags']; metadata?: Point['metadata'] };
    };
    if (type !== 'Point') continue;
    const { time, value, tags, metadata } = data;
    yield { metric, timeMs: Date.parse(time), value, tags: tags ?? {}, metadata: metadata ?? {} };
  }
}
