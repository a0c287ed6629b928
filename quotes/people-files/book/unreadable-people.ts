import { readWhole } from '../../../files/sheets/cells.ts';
import type { CensusRow, ListedPerson } from '../census/census-row.ts';
import { readAge, splitAges, splitDates } from '../census/dates.ts';
import { type Relationship, readTobacco } from '../census/values.ts';

const maxAge = 99;

/** `6 months` is one person of an unknown age, and `34 8` is two people. */
function readAges(text: string): (number | undefined)[] {
  const ages = splitAges(text).map(readWhole);
  return ages.length > 0 && !ages.includes(undefined) ? ages : [undefined];
}

/**
 * Returns the people of a cell that was reported as unreadable. An age that cannot be read is `NaN`. They are never
 * quoted. They keep their place in the client's draft, so that nobody is forgotten when the broker corrects it.
 *
 * @param prefix of their columns, such as `spouse.`
 */
export function listUnreadablePeople(
  { cells, table }: CensusRow,
  prefix: string,
  relationship: Relationship | undefined,
): ListedPerson[] {
  const dates = splitDates(cells.text(`${prefix}birth`));
  const ages =
    dates.length > 0
      ? dates.map((text) => readAge(table.readDays, text, table.day))
      : cells
          .text(`${prefix}age`)
          .split(/\s*[,;|&]\s*/)
          .filter(Boolean)
          .flatMap(readAges);
  const toAge = (age = Number.NaN) => (age >= 0 && age <= maxAge ? age : Number.NaN);
  if (ages.length > 1) return ages.map((age) => ({ age: toAge(age), relationship: undefined }));
  const usesTobacco = readTobacco(cells.text(`${prefix}tobacco`));
  return [{ age: Number.NaN, relationship, ...(usesTobacco && { usesTobacco }) }];
}
