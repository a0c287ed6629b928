import type { Line } from '../../src/lib/json/lines.ts';

/** nginx refuses a body of more than 1 MiB by default. */
export const usualRequestBytes = 1_000_000;
/** The request size after a stall. It fits into the socket buffers that Linux gives a new connection. */
export const smallRequestBytes = 32_000;
/** The number of lines that the API reads ahead before it responds. */
export const maxRequestLines = 1_000;

/**
 * Returns the first lines that have bytes and fit into one request. A line that is too long for that goes alone.
 *
 * The API stores nothing of a request until it has all of it. So a session begins with an eighth of the usual size, and
 * doubles that after each success. An import then makes progress even on a connection that keeps breaking.
 *
 * @param succeeded the number of requests that this session has completed
 */
export function chooseLines(pending: readonly Line[], limitBytes: number, succeeded: number): Uint8Array[] {
  const share = Math.min(1, 2 ** succeeded / 8);
  const maxLines = share * maxRequestLines;
  const maxBytes = Math.min(limitBytes, share * usualRequestBytes);
  const chosen: Uint8Array[] = [];
  let size = 0;
  for (const { bytes } of pending) {
    if (bytes === undefined) continue;
    size += bytes.length + '\n'.length;
    if (chosen.length === maxLines || (size > maxBytes && chosen.length > 0)) break;
    chosen.push(bytes);
  }
  return chosen;
}
