/** Tells the IDs of a file from what only stands in their column. */
import { saysNothing } from '../../../src/plan/written-values.ts';

const placeholders = /^(?:pending|tb[ad]|unknown|none|new|0+|9{5,}|x{2,}|\W+)$/i;

/** Such as `7`, `A77`, or `1001-B`, but neither a login such as `jsmith2` nor a random code such as `A7B2C3`. */
const serialNumber = /^\d$|\d\d$|\d{3}/;

/** Returns the texts of a column that strangers may share: `Pending` and the like, and any words among serial numbers. */
export function findPlaceholders(texts: readonly string[]): Set<string> {
  const values = [...new Set(texts)].filter(Boolean);
  const needsDigit = values.filter((text) => serialNumber.test(text)).length >= values.length / 2;
  return new Set(
    values.filter((text) => saysNothing(text) || placeholders.test(text) || (needsDigit && !/\d/.test(text))),
  );
}

/** Whether IDs only number the rows, in any order, so that the next export gives them to other people. */
export const areRowNumbers = (ids: readonly string[], lastRow: number): boolean =>
  ids.every((id) => Number(id) <= lastRow);
