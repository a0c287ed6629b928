/** The review of a census or a client list in the terminal. */
import { encodingOption, offerEncodings, readEncoding } from '../../../cli/encoding.ts';
import {
  describeColumns,
  indent,
  listCorrections,
  listRemedies,
  printLines,
  readSaved,
  reviewOptions,
  writeSaved,
} from '../../../cli/import/review-columns.ts';
import { addSaved } from '../../../files/columns/corrections.ts';
import type { Review } from '../../../files/columns/review.ts';
import type { Values } from '../../../src/commands/command.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { toPrintable } from '../../../src/lib/printable.ts';
import type { Corrections } from '../../people-files/census/open-census.ts';
import { describeLeftOut, type LeftOut, ReviewError } from '../../people-files/census/review.ts';

/** The options with which `census` and `renewals` read their file. */
export const fileOptions = { ...reviewOptions, ...encodingOption } as const;

const maxPrinted = 20;

/** Reads a file with the user's corrections, prints how it was read, and saves the corrections if they suffice. */
export async function readWithReview<Read extends { review: Review; leftOut: readonly LeftOut[] }>(
  values: Values<typeof fileOptions>,
  read: (corrections: Corrections) => Promise<Read>,
): Promise<Read> {
  const given = listCorrections(values, 'Medical=coverage', 'Status:LOA=Active');
  const saved = await readSaved(values.corrections);
  const result = await read({ given, saved, encoding: readEncoding(values.encoding) }).catch((cause) => {
    if (!(cause instanceof ReviewError)) offerEncodings(cause);
    printLines(describeColumns(cause.review));
    throw new ExplainedError(
      [cause.message, ...listRemedies(cause.review, true)].map(toPrintable).join('\n'),
      {
        cause,
      },
    );
  });
  const { review, leftOut } = result;
  printLines([
    ...describeColumns(review),
    ...(leftOut.length > 0 ? ['Left out:', ...shorten(leftOut.map(describeLeftOut)).map(indent)] : []),
    ...listRemedies(review, false),
  ]);
  if (values.corrections !== undefined && given.length > 0)
    await writeSaved(values.corrections, addSaved(saved, review));
  return result;
}

export function shorten(lines: readonly string[]): readonly string[] {
  const more = lines.length - maxPrinted;
  return more > 0 ? [...lines.slice(0, maxPrinted), `The workbook lists ${more} more.`] : lines;
}
