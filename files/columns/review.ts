/** How a file's columns were read, for the user to check and correct. */

import { meanings } from '../../quotes/people-files/census/vocabulary/headers.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { type SavedCorrections, toPlain } from './corrections.ts';

export interface ReviewedValue {
  readonly text: string;
  /** One of the column's `choices`, or the user's correction. */
  readonly readAs?: string | undefined;
  readonly isUnreadable: boolean;
  readonly isCorrected: boolean;
}

export interface ReviewedColumn {
  /** The header, or `column F` if that is blank or repeated. Corrections name a column by this. */
  readonly header: string;
  /** A label such as `date of birth`. Undefined if the column is not used. */
  readonly meaning: string | undefined;
  /** What the meaning, or the lack of one, comes from. */
  readonly source: 'header' | 'layout' | 'values' | 'correction';
  /** Every value of a column with `choices`, and otherwise a few. Unreadable and corrected ones come first. */
  readonly values: readonly ReviewedValue[];
  /** What each value can be corrected to, in a column of statuses or the like. */
  readonly choices?: readonly string[] | undefined;
  /** Why nothing is quoted until the user decides, and the meaning that is most likely. */
  readonly question?: { readonly text: string; readonly suggestion: string | undefined } | undefined;
}

/** `corrections` are all that were applied. */
export interface Review extends SavedCorrections {
  readonly file: string;
  /** The system whose export was recognized, such as `HealthSherpa`. */
  readonly layout?: string | undefined;
  readonly columns: readonly ReviewedColumn[];
  /** Whether some corrections were saved ones. */
  readonly usesSaved: boolean;
  /** Whether the file has Social Security numbers or the like, or a sheet that was not searched for them. */
  readonly mayHaveSecrets?: boolean;
}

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

export function describeReading({ meaning, source, question }: ReviewedColumn): string {
  if (question !== undefined) return 'needs your decision';
  if (meaning === undefined) return source === 'correction' ? 'ignored, as you chose' : 'not used';
  return (
    meaning +
    { header: '', layout: '', values: ', judging by its values', correction: ', as you chose' }[source]
  );
}

export const describeLayout = (layout: string): string => `Recognized as an export from ${layout}.`;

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
