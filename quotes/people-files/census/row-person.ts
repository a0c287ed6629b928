/** What a row says about who someone is, for `comparePeople`. */

import { toPlain } from '../../../files/columns/corrections.ts';
import { readWhole } from '../../../files/sheets/cells.ts';
import type { Row } from '../../../files/sheets/row.ts';
import { type Person, toPhoneKey } from '../people/compare-people.ts';
import { splitName } from '../people/names.ts';
import type { CensusTable } from './census-table.ts';
import { findAge, splitAges, splitDates } from './dates.ts';
import { readLongZipCode } from './values.ts';

interface PersonRow {
  readonly cells: Row;
  readonly table: CensusTable;
  /** What links the row to its family. */
  readonly key: string;
}

/** Returns the same text for `12 Elm St Apt 4` and `12 Elm Street #4`. */
function toStreet(address: string): string {
  const text = toPlain(address);
  return [...(text.match(/\d+\w?/g) ?? []), /\p{L}{2,}/u.exec(text)?.[0] ?? ''].join(' ').trim();
}

/** An employee's home tells nothing, because a census may list one employee again after a move. */
function readContacts({ cells, table }: PersonRow) {
  if (table.purpose !== 'book') return { phones: [] };
  const phones = (table.byMeaning.get('phone') ?? []).map(([column]) => toPhoneKey(cells.text(column)));
  return {
    phones: phones.filter(Boolean),
    street: toStreet(cells.text('address')),
    zipCode: readLongZipCode(cells.text('zipCode')) ?? '',
    county: toPlain(cells.text('county')),
  };
}

/**
 * Returns the first person in a row.
 *
 * @param prefix of their columns for the date of birth and the age, such as `dependent.`
 */
export function readPerson(row: PersonRow, name: string, prefix: string): Person {
  const { cells, table, key } = row;
  const [date = ''] = splitDates(cells.text(`${prefix}birth`));
  const [birthDate = ''] = table.readDays(date, table.day);
  const [age = ''] = splitAges(cells.text(`${prefix}age`));
  return {
    ...readContacts(row),
    name: splitName(name),
    birthDate,
    age: birthDate === '' ? readWhole(age) : findAge(birthDate, table.day),
    id: table.hasRealIds ? key : '',
  };
}
