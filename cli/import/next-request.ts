import type { Line } from '../../src/lib/json/lines.ts';

/** nginx refuses a body of more than 1 MiB by default. */
export const usualRequestBytes = 1_000_000;
/** This much fits into the buffers that Linux gives a new connection. */
export const smallRequestBytes = 32_000;
/** As many as the API reads before it responds. */
export const maxRequestLines = 1_000;

/** Returns the first lines that have bytes and fit into one request. A line that is too long for that goes alone. */
export function chooseLines(pending: readonly Line[], maxBytes: number): Uint8Array[] {
  const chosen: Uint8Array[] = [];
  let size = 0;
  for (const { bytes } of pending) {
    if (bytes === undefined) continue;
    size += bytes.length + '\n'.length;
    if (chosen.length === maxRequestLines || (size > maxBytes && chosen.length > 0)) break;
    chosen.push(bytes);
  }
  return chosen;
}
