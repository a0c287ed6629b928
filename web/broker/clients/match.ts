/**
 * Finds the same clients in two lists. People may move or change their number, but another date of birth is another person.
 * In doubt they are two, so that nobody gets someone else's notes or is marked as done.
 */

import { toWords } from '../../../insurance/rules/care/benefits.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { findFacts, findYear } from './household.ts';
import type { SavedClient } from './list.ts';

/** `Peña, Pat` is `pat pena`. */
export const toPlainName = (name: string): string => toWords(name).sort().join(' ');

export const toDigits = (phone: string): string => phone.replaceAll(/\D/g, '');

/** An empty fact is unknown. */
function identify(client: SavedClient, version: Pick<SavedClient, 'name' | 'listed' | 'saved' | 'phone'>) {
  const { name, listed, saved, phone } = version;
  const planYear = findYear(version) ?? Number.NaN;
  const { query, members } = findFacts(version, planYear);
  /** From an age, so it may be one year off. `NaN` if it is unknown. */
  const birthYear = planYear - Number(query.get('age') ?? Number.NaN);
  const birthDate = (!Number.isNaN(birthYear) && members[0]?.birthDate) || '';
  return {
    client,
    permanentId: client.id,
    name: toPlainName(name),
    id: listed?.id ?? '',
    birthDate,
    birthYear,
    phone: toDigits(phone || (listed?.phone ?? '')).slice(-10),
    zipCode: query.get('zipCode') ?? '',
    everything: JSON.stringify([name, listed?.id, birthDate, listed?.query, listed?.planId, saved?.query]),
  };
}

type Identity = ReturnType<typeof identify>;

/** The next export may repeat a typo, or have the broker's correction. */
function listIdentities(client: SavedClient): Identity[] {
  const { name, ownName, listed, saved, phone } = client;
  if (listed === undefined) return [identify(client, { ...client, name: ownName || name })];
  const inFile = identify(client, { name, listed });
  if (!saved && !ownName && !phone) return [inFile];
  const own = identify(client, { ...client, name: ownName || name });
  // A household from the plan finder may have no date of birth.
  return [inFile, { ...own, birthDate: own.birthDate || inFile.birthDate }];
}

type Rule = readonly (keyof Identity)[];

/** Any number of clients may agree in these, and are then paired in their order. */
const exactRules: readonly Rule[] = [['permanentId'], ['everything']];

/** The surest first. The file's ID alone says nothing, because some exports just count their rows. */
const rules: readonly Rule[] = [
  ['id', 'name', 'birthDate'],
  ['name', 'birthDate'],
  ['id', 'name'],
  ['id', 'birthDate'],
  ['phone', 'birthDate'],
  ['name', 'phone'],
  ['name', 'zipCode'],
  ['name'],
];

const differ = (one: string, other: string): boolean => one !== '' && other !== '' && one !== other;

/** Such as a father and a son of one name, or namesakes who have nothing else in common. */
function areOthers(one: Identity, other: Identity, rule: Rule): boolean {
  const [a, b] = [one.client, other.client];
  if (differ(one.birthDate, other.birthDate) || Math.abs(one.birthYear - other.birthYear) > 1) return true;
  const areListed = a.listed !== undefined && b.listed !== undefined;
  // Two households that were saved separately under one name both stay.
  if (!areListed && differ(a.saved?.query ?? '', b.saved?.query ?? '')) return true;
  const mayHaveMoved = areListed && one.birthYear === other.birthYear;
  return rule.length === 1 && differ(one.zipCode, other.zipCode) && !mayHaveMoved;
}

/** Bounds the comparisons. A fact that more clients share tells nothing. */
const maxAlike = 50;

/** Returns the pairs in which each client could only be the other. */
function pairAlike(arriving: readonly Identity[], known: readonly Identity[], rule: Rule) {
  if (Math.max(arriving.length, known.length) > maxAlike) return [];
  const pairs = arriving.flatMap((one) =>
    known.filter((other) => !areOthers(one, other, rule)).map((other) => [one, other] as const),
  );
  return pairs.filter(([one, other]) =>
    pairs.every(([a, b]) => (a.client === one.client) === (b.client === other.client)),
  );
}

/** Returns the known client for each arriving one that has one. */
export function matchClients(
  known: readonly SavedClient[],
  arriving: readonly SavedClient[],
): Map<SavedClient, SavedClient> {
  const [old, fresh] = [known.flatMap(listIdentities), arriving.flatMap(listIdentities)];
  const matches = new Map<SavedClient, SavedClient>();
  const taken = new Set<SavedClient>();
  for (const rule of [...exactRules, ...rules]) {
    const group = (identities: readonly Identity[], matched: { has(client: SavedClient): boolean }) =>
      groupBy(
        identities.filter((each) => !matched.has(each.client) && rule.every((name) => each[name])),
        (each) => `${rule.map((name) => each[name])}`,
      );
    const candidates = group(old, taken);
    for (const [facts, alike] of group(fresh, matches)) {
      const others = candidates.get(facts) ?? [];
      const pairs = exactRules.includes(rule)
        ? alike.map((one, at) => [one, others[at]] as const)
        : pairAlike(alike, others, rule);
      for (const [{ client }, other] of pairs) {
        if (other === undefined || matches.has(client) || taken.has(other.client)) continue;
        matches.set(client, other.client);
        taken.add(other.client);
      }
    }
  }
  return matches;
}
