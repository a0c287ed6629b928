/** Tells the IDs of a file from what only stands in their column. */
import { saysNothing } from '../../../src/plan/written-values.ts';

const placeholders = /^(?:pending|tb[ad]|unknown|none|new|0+|9{5,}|x{2,}|\W+)$/i;

const hasDigit = (text: string): boolean => /\d/.test(text);

/** Returns the texts of a column, such as `Pending`, that strangers may share. IDs without digits may be names. */
export function findPlaceholders(texts: readonly string[]): Set<string> {
  const values = [...new Set(texts)].filter(Boolean);
  const needsDigit = values.filter(hasDigit).length >= values.length / 2;
  return new Set(
    values.filter((text) => saysNothing(text) || placeholders.test(text) || (needsDigit && !hasDigit(text))),
  );
}

/** Whether IDs only number the rows, in any order, so that the next export gives them to other people. */
export const areRowNumbers = (ids: readonly string[], lastRow: number): boolean =>
  ids.every((id) => Number(id) <= lastRow);
