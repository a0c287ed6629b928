/** The import's doubts about a cell. The sheet asks at once, and takes an answer in a form that is beyond doubt. */
import { toUsualWords } from '../../../files/plans/catalog/prices.ts';
import { doubtCell } from '../../../files/sheets/doubts.ts';
import { american } from '../../../files/sheets/notation.ts';
import type { Reading } from './field.ts';

const remedies = { copay: 'Enter it with $ or %.', date: 'Enter it like 2027-12-31.' } as const;

/** Returns the question that a text raises, such as `0.2` as a copay; undefined if it raises none. */
export function askAbout(text: string, kind: keyof typeof remedies): string | undefined {
  const doubt = doubtCell(kind === 'copay' ? toUsualWords(text) : text, kind, american);
  return doubt && `“${text}” ${doubt}. ${remedies[kind]}`;
}

/** Returns a `parse` that first asks about a doubtful text. */
export const withDoubts =
  <Value>(kind: keyof typeof remedies, parse: (text: string, shown?: Value) => Reading<Value>) =>
  (text: string, shown?: Value): Reading<Value> => {
    const question = askAbout(text, kind);
    return question === undefined ? parse(text, shown) : { error: question };
  };
