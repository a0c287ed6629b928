import type { CensusRow, ListedPerson } from '../census/census-row.ts';
import { splitAges, splitDates } from '../census/dates.ts';
import { type Relationship, readTobacco } from '../census/values.ts';

/**
 * Returns the people of a cell that was reported as unreadable, with an age of `NaN`. They are never quoted. They keep
 * their place in the client's draft, so that nobody is forgotten when the broker corrects it.
 *
 * @param prefix of their columns, such as `spouse.`
 */
export function listUnreadablePeople(
  { cells }: CensusRow,
  prefix: string,
  relationship: Relationship | undefined,
): ListedPerson[] {
  const dates = cells.text(`${prefix}birth`);
  const { length } = dates === '' ? splitAges(cells.text(`${prefix}age`)) : splitDates(dates);
  if (length > 1) return Array.from({ length }, () => ({ age: Number.NaN, relationship: undefined }));
  const usesTobacco = readTobacco(cells.text(`${prefix}tobacco`));
  return [{ age: Number.NaN, relationship, ...(usesTobacco && { usesTobacco }) }];
}
