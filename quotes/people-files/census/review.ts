/** What the review of a census or a client list adds to that of any file's columns. */
import { toPlain } from '../../../files/columns/corrections.ts';
import { describeLayout, describeReading, type Review } from '../../../files/columns/review.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { meanings } from './vocabulary/headers.ts';

/** Someone who is in the file, but not in the result. */
export interface LeftOut {
  readonly row: number;
  readonly name: string;
  readonly reason: string;
}

/** The file has a table, but cannot be used as it was read. A correction may help. */
export class ReviewError extends ExplainedError {
  readonly review: Review;

  constructor(message: string, review: Review) {
    super(message);
    this.review = review;
  }
}

export const describeLeftOut = ({ row, name, reason }: LeftOut): string =>
  `Row ${row}${name && `, ${name}`}: ${reason}.`;

/** Returns a line for each column and each corrected value, for a workbook. It quotes no cells of other people. */
export function listReadings({ layout, columns, corrections }: Review): (readonly [string, string])[] {
  // Next to the clients who lose their credit, a header such as `Citizenship` would tell why.
  const hidden = columns.flatMap(({ header, meaning }) =>
    meaning?.endsWith(meanings.creditEligibility.label) ? toPlain(header) : [],
  );
  const isShown = ({ header }: { readonly header: string }) => !hidden.includes(toPlain(header));
  return [
    ...(layout === undefined ? [] : [['Layout', describeLayout(layout)] as const]),
    ...columns
      .filter(isShown)
      .map((column) => ['Column', `${column.header}: ${describeReading(column)}`] as const),
    ...corrections
      .filter(isShown)
      .flatMap(({ header, value, meaning }) =>
        value === undefined ? [] : [['Correction', `${header}: "${value}" is read as "${meaning}"`] as const],
      ),
  ];
}
