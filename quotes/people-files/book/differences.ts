/** Tells whether two rows of a client list may share a home. A blank cell never counts as a difference. */
import type { CensusRow } from '../census/census-row.ts';
import { compareContacts } from '../people/compare-people.ts';

/** Whether two rows have another phone, place, or ID, which outweighs a shared last name or income. */
export const haveDifferences = (one: CensusRow, other: CensusRow): boolean =>
  Object.values(compareContacts(one.person, other.person)).includes(false);

/** Whether two rows have one phone or street address. */
export function shareContact(one: CensusRow, other: CensusRow): boolean {
  const { phone, street } = compareContacts(one.person, other.person);
  return Boolean(phone || street);
}
