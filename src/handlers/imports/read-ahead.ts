import type { Line } from '../../lib/json/lines.ts';
import type { Bounds } from './window.ts';

/**
 * Buffers lines until the body ends or a bound is reached. Returns the buffered lines, followed by the rest.
 *
 * Once a response has begun, nginx never resumes sending a request that has filled its socket, whether or not it
 * buffers requests (seen in 1.22 and 1.31). A request that is read whole before its response cannot stall that way.
 */
export async function readAhead(
  lines: AsyncGenerator<Line, void>,
  bounds: Bounds,
): Promise<AsyncIterable<Line>> {
  const first: Line[] = [];
  while (first.length < bounds.lines && (first.at(-1)?.end ?? 0) < bounds.bytes) {
    const { done, value } = await lines.next();
    if (done) break;
    first.push(value);
  }
  return concatenate(first, lines);
}

/** Empties `first` on the way, so that its lines don't stay in memory for the rest of the import. */
async function* concatenate(first: Line[], rest: AsyncIterable<Line>): AsyncGenerator<Line> {
  for (let line = first.shift(); line !== undefined; line = first.shift()) yield line;
  yield* rest;
}
