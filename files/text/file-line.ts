/** The API takes each plan as one line, but a message about a plan must name the line that its author sees in the file. */
import type { Line } from '../../src/lib/json/lines.ts';
import { type JsonMessages, parseJson } from '../../src/lib/json/parse.ts';

export interface FileLine extends Line {
  /** Where the object was, if the file is a list or is indented. `number` then counts objects instead of lines. */
  readonly origin?: {
    /** Counted from 1. */
    readonly firstLine: number;
    /** The positions in `bytes` at which a line break has become a space. */
    readonly lineBreaks: readonly number[];
  };
}

const lineFeed = 0x0a;

/** Returns what a line's `number` counts. */
export const toUnit = ({ origin }: FileLine): 'Line' | 'Plan' => (origin === undefined ? 'Line' : 'Plan');

/** Returns "Line 2" for a line of NDJSON, and "Plan 2 (from line 40)" for an object in any other file. */
export function nameLine({ number, origin }: Pick<FileLine, 'number' | 'origin'>): string {
  return origin === undefined ? `Line ${number}` : `Plan ${number} (from line ${origin.firstLine})`;
}

/** Parses a plan. If that fails, `detail` says where in the file. */
export function parseInPlace(
  bytes: Uint8Array,
  { number, origin }: Pick<FileLine, 'number' | 'origin'>,
): ReturnType<typeof parseJson> {
  const { firstLine = number, lineBreaks = [] } = origin ?? {};
  const written = Uint8Array.from(bytes);
  for (const at of lineBreaks) written[at] = lineFeed;
  const describe: JsonMessages['ambiguous'] = ({ line, column, problem }) => {
    // The plan may begin in the middle of a line of the file, so in its first line, the file's column is unknown.
    const within =
      line === 1 && origin !== undefined ? `character ${column} of the plan` : `column ${column}`;
    return `at line ${firstLine + line - 1}, ${within}, ${problem}`;
  };
  return parseJson(written, {
    notUtf8: 'It is not text in UTF-8. Save the file in that encoding.',
    invalid: (fault) => `It is not valid JSON${fault === undefined ? '' : `: ${describe(fault)}`}.`,
    ambiguous: (fault) => `It is ambiguous: ${describe(fault)}.`,
  });
}

/**
 * Names a refused plan, and says why it was refused.
 *
 * @param reason the API's message. If the plan was reformatted as one line and cannot be parsed, the message is
 *   replaced by one with the position in the original file
 */
export function explainRefusal(line: Omit<FileLine, 'end'>, reason: string): string {
  const parsed = line.origin && line.bytes && parseInPlace(line.bytes, line);
  return `${nameLine(line)}: ${parsed && 'detail' in parsed ? parsed.detail : reason}`;
}
