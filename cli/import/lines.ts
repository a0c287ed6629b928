import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { CliError } from '../../local/cli-error.ts';
import type { Line } from '../../src/json/lines.ts';
import { type Decision, isWritten } from '../../src/plan-files/decide.ts';
import { writeWhole } from '../write-whole.ts';
import { endLine, maxLineBytes } from './sender.ts';

/**
 * Yields the plans to write as lines for the API.
 *
 * @param offset the number of decisions that were carried out before an interruption
 */
export async function* toLines(
  decisions: AsyncIterable<Decision>,
  offset = 0,
): AsyncGenerator<Line, void, undefined> {
  let end = -offset;
  for await (const decision of decisions) {
    const { plan, revision } = decision;
    end++;
    // Positions can shift between runs, so whatever is known to differ from the store is never skipped.
    const isDue = end > 0 || (revision !== undefined && isWritten(decision));
    if (plan === undefined || !isDue) continue;
    const value = revision === undefined ? plan : { revision, plan };
    yield { number: end, bytes: Buffer.from(JSON.stringify(value)), end };
  }
}

/** Writes lines to an NDJSON file. */
export async function writeLines(
  lines: AsyncIterable<Line>,
  out: string,
  signal: AbortSignal,
): Promise<void> {
  await writeWhole(out, signal, (path) => pipeline(toNdjson(lines), createWriteStream(path), { signal }));
}

async function* toNdjson(lines: AsyncIterable<Line>): AsyncGenerator<Uint8Array> {
  for await (const { number, bytes } of lines) {
    if (bytes === undefined) throw new CliError(`Line ${number} is longer than ${maxLineBytes} bytes.`);
    yield endLine(bytes);
  }
}
