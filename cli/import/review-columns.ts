/** The review of a spreadsheet's columns in the terminal, and the options that correct it. */

import {
  type Correction,
  ignore,
  parseSaved,
  type SavedCorrections,
} from '../../files/columns/corrections.ts';
import {
  describeLayout,
  describeReading,
  type Review,
  type ReviewedColumn,
} from '../../files/columns/review.ts';
import { readChunks, readText } from '../../files/text/decode.ts';
import { type Options, UsageError, type Values } from '../../src/commands/command.ts';
import { toReason } from '../../src/lib/error-reason.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { toPrintable } from '../../src/lib/printable.ts';
import { table } from '../../src/lib/terminal/print.ts';
import { userPath } from '../user-path.ts';

export const reviewOptions = {
  column: {
    value: 'HEADER=MEANING',
    isRepeated: true,
    text: "Says what a column means, such as 'Medical=coverage' or 'Wife=spouse date of birth'.",
  },
  ignore: { value: 'HEADER', isRepeated: true, text: 'Ignores a column.' },
  value: {
    value: 'HEADER:OLD=NEW',
    isRepeated: true,
    text: "Reads a value as another, such as 'Status:Furloughed=Active'.",
  },
  corrections: {
    value: 'FILE',
    text: 'Saves the three options above in this file, and applies those that it has for the same headers.',
  },
} as const satisfies Options;

const maxCellLength = 40;

/** Reads the file of `--corrections`, which need not exist yet. */
export async function readSaved(path: string | undefined): Promise<SavedCorrections[]> {
  const file = path === undefined ? undefined : Bun.file(userPath(path));
  if (file === undefined || !(await file.exists())) return [];
  const text = await readText(readChunks(file)).catch((cause) => {
    throw new ExplainedError(`${file.name}: ${toReason(cause)}`, { cause });
  });
  const saved = parseSaved(text);
  if (saved === undefined)
    throw new ExplainedError(`${file.name} is not a file of corrections. Name another file.`);
  return saved;
}

export async function writeSaved(path: string, saved: readonly SavedCorrections[]): Promise<void> {
  await Bun.write(userPath(path), `${JSON.stringify(saved, undefined, 2)}\n`);
}

export function listCorrections(
  values: Values<typeof reviewOptions>,
  columnExample: string,
  valueExample: string,
): Correction[] {
  const columns = values.column.map((text) => {
    const [, header, meaning] = /^(.+)=(.+)$/s.exec(text) ?? [];
    if (header === undefined || meaning === undefined)
      throw new UsageError(`--column takes a header and its meaning, such as '${columnExample}'.`);
    return { header, meaning };
  });
  const cells = values.value.map((text) => {
    const [, header, value, meaning] = /^(.+):(.*)=(.*)$/s.exec(text) ?? [];
    if (header === undefined || value === undefined || meaning === undefined)
      throw new UsageError(`--value takes a header, a value and its replacement, such as '${valueExample}'.`);
    return { header, value, meaning };
  });
  return [...columns, ...values.ignore.map((header) => ({ header, meaning: ignore })), ...cells];
}

export const indent = (line: string): string => `  ${line}`;

export function describeColumns(
  { file, layout, columns, usesSaved }: Review,
  describeMeaning = describeReading,
): string[] {
  const clip = (text: string, length = maxCellLength) =>
    toPrintable(text.length > length ? `${text.slice(0, length)}…` : text);
  const listValues = ({ values }: ReviewedColumn) =>
    values
      .slice(0, 5)
      .map(({ text, readAs }) =>
        readAs && readAs.toLowerCase() !== text.toLowerCase()
          ? `${clip(text)} (${clip(readAs, 2 * maxCellLength)})`
          : clip(text),
      )
      .join(' | ');
  const rows = columns.map((column) => [
    toPrintable(column.header),
    toPrintable(describeMeaning(column)),
    listValues(column),
  ]);
  return [
    `How ${file} was read${usesSaved ? ', with saved corrections' : ''}:`,
    ...(layout === undefined ? [] : [indent(describeLayout(layout))]),
    ...table([['Column', 'Read as', 'Values'], ...rows])
      .split('\n')
      .map(indent),
  ];
}

/** Quotes an argument for a POSIX shell. */
export const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

export function listRemedies({ columns }: Review, hasStopped: boolean): string[] {
  const remedies = columns.flatMap(({ header, question, values, choices }) => {
    if (question !== undefined)
      return `Add --column ${quote(`${header}=${question.suggestion ?? 'MEANING'}`)} or --ignore ${quote(header)}.`;
    const first = values.find(({ isUnreadable }) => isUnreadable);
    if (first === undefined) return [];
    const option = `--value ${quote(`${header}:${first.text}=NEW`)}`;
    return `To correct a value, add ${option}${choices ? `, where NEW is one of: ${choices.join(', ')}` : ''}.`;
  });
  return hasStopped && remedies.length === 0
    ? ["If a column was misread, say what it means: --column 'HEADER=MEANING'."]
    : remedies;
}

/** Prints to standard error. Whatever a spreadsheet says stays text. */
export function printLines(lines: readonly string[]): void {
  for (const line of lines) console.error(toPrintable(line));
}
