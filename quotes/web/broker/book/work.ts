/** Which clients a broker works on, and in which order. */

import { toWords } from '../../../../src/plan/care/benefits.ts';
import { needsCall } from '../../../people-files/book/groups.ts';
import { findContact, nameClient } from '../clients/household.ts';
import type { SavedClient } from '../clients/list.ts';
import type { Entry, WorkGroup } from './use-renewals.ts';

const toDigits = (phone: string): string => phone.replaceAll(/\D/g, '');

/** Finds the beginnings of the words of a name, or any part of a phone number. */
export function isFound(client: SavedClient, search: string): boolean {
  const digits = /\p{L}/u.test(search) ? '' : toDigits(search).replace(/^1(?=\d{10})/, '');
  if (digits !== '' && toDigits(findContact(client).phone).includes(digits)) return true;
  const words = toWords(nameClient(client));
  return toWords(search).every((start) => words.some((word) => word.startsWith(start)));
}

/** Such as `713-555-0100`. Any other form than ten digits stays as it was written. */
export const formatPhone = (phone: string): string =>
  /^[\d\s()+.-]+$/.test(phone) && /^1?\d{10}$/.test(toDigits(phone))
    ? toDigits(phone).replace(/^1?(\d{3})(\d{3})(\d{4})$/, '$1-$2-$3')
    : phone;

/** Returns the one number to dial, without an extension or a second number; undefined if there is none. */
export const findNumber = (phone: string): string | undefined =>
  /(?<![\d+])(?:\+?1[\s.-]*)?\(?\d{3}\)?[\s.-]*\d{3}[\s.-]*\d{4}(?!\d)|^\+[\d\s.-]{8,20}$/.exec(phone)?.[0];

/** Returns the clients of one group, or without one all who need a call. */
export function listCalls(groups: readonly WorkGroup[], chosen: string | null): Entry[] {
  const own = groups.find(({ name }) => name === chosen);
  return [...(own?.entries ?? groups.flatMap(({ name, entries }) => (needsCall(name) ? entries : [])))];
}

/** Returns the first client after this one who is not done. After the last, it goes on with those who were skipped. */
export function findNext(calls: readonly Entry[], key?: number): Entry | undefined {
  const at = calls.findIndex(({ client }) => client.key === key);
  return [...calls.slice(at + 1), ...calls.slice(0, Math.max(at, 0))].find(({ isDone }) => !isDone);
}
