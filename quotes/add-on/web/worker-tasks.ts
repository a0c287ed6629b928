import type { Review } from '../../../files/columns/review.ts';
import { EncodingError, type EncodingQuestion } from '../../../files/text/encoding-question.ts';
import { type Book, readBook } from '../../people-files/book/read-book.ts';
import type { Corrections } from '../../people-files/census/open-census.ts';
import { type Census, readCensus } from '../../people-files/census/read-census.ts';
import { ReviewError } from '../../people-files/census/review.ts';
import type { Terms } from '../../people-files/census/terms.ts';

export interface Spreadsheet {
  readonly file: File;
  readonly corrections: Corrections;
}

/** A spreadsheet that cannot be used as it was read. */
export type Stopped = { readonly stop: string } & (
  | { readonly review: Review }
  | { readonly encodingQuestion: EncodingQuestion }
);

function toStopped(error: unknown): Stopped {
  if (error instanceof EncodingError) return { stop: error.message, encodingQuestion: error.question };
  if (!(error instanceof ReviewError)) throw error;
  return { stop: error.message, review: error.review };
}

type CensusInput = Spreadsheet & Pick<Terms, 'kind' | 'effectiveDate'>;
type BookInput = Spreadsheet & { readonly planYear: number };

export interface AddedTasks {
  /** Reads an employer's census. */
  census(input: CensusInput): Census | Stopped;
  /** Reads a broker's list of clients. */
  book(input: BookInput): Book | Stopped;
}

export const addedTasks = new Map<string, (input: never) => Promise<unknown>>([
  [
    'census',
    (input: CensusInput) =>
      readCensus(input.file, input.kind, input.effectiveDate, input.corrections).catch(toStopped),
  ],
  ['book', (input: BookInput) => readBook(input.file, input.planYear, input.corrections).catch(toStopped)],
]);
