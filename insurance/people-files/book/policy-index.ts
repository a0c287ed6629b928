/** Finds the policies of one client in two plan years. */
import { toPlain } from '../census/corrections.ts';
import { splitName } from '../census/names.ts';
import { listPhones } from './differences.ts';
import type { Listed, Policy } from './tax-households.ts';

/** Bounds the comparisons for each policy. What more policies than this have in common identifies nobody. */
const maxAlike = 20;

/** @param sharedPhones those that several last names have, such as the agency's own */
export function indexPolicies(policies: readonly Policy[], sharedPhones: ReadonlySet<string>) {
  const byKey = new Map<string, Set<Policy>>();

  function add(policy: Policy): void {
    for (const key of listKeys(policy, sharedPhones))
      byKey.set(key, (byKey.get(key) ?? new Set<Policy>()).add(policy));
  }

  function findSameClient(policy: Policy): Policy[] {
    const candidates = listKeys(policy, sharedPhones)
      .flatMap((key) => byKey.get(key) ?? [])
      .flatMap((found) => (found.size > maxAlike ? [] : [...found]));
    const alike = [...new Set(candidates)].filter((other) => haveSameHolder(policy, other));
    // A client may have a new phone number, but the number tells namesakes apart.
    return alike.length > 1 ? alike.filter((other) => !haveOtherPhones(policy, other)) : alike;
  }

  for (const policy of policies) add(policy);
  return { add, findSameClient };
}

export const listCovered = ({ people }: Policy): Listed[] =>
  people.filter(({ person }) => person.needsCoverage !== false);

const toBirth = ({ member }: Listed): string => member.birthDate ?? toPlain(member.name);

export function isSamePerson(one: Listed, other: Listed): boolean {
  const names = [toPlain(one.member.name), toPlain(other.member.name)];
  return (
    toBirth(one) === toBirth(other) &&
    Math.abs(one.person.age - other.person.age) <= 1 &&
    (names.includes('') || names[0] === names[1])
  );
}

/**
 * Two policies of one client share a person, and either an ID or two of the last name, the place, and the phone. An
 * application has a new ID each year, so another ID proves nothing. In doubt, nobody is taken to have enrolled.
 */
function listKeys(policy: Policy, sharedPhones: ReadonlySet<string>): string[] {
  const [row] = policy.rows;
  const [last, place] = [splitName(row.name).last, policy.home.zipCode ?? policy.home.county];
  const [phone = ''] = listPhones(row);
  const ownPhone = sharedPhones.has(phone) ? '' : phone;
  const clues = [[row.key], [last, place], [last, phone], [place, ownPhone]].filter((clue) =>
    clue.every(Boolean),
  );
  return listCovered(policy).flatMap((person) =>
    clues.map((clue) => JSON.stringify([toBirth(person), clue])),
  );
}

/** Whether both have the same holder, or spouses have swapped that role. */
function haveSameHolder(one: Policy, other: Policy): boolean {
  const [own, others] = [listCovered(one), listCovered(other)];
  const findHolder = ([holder]: readonly Listed[], people: readonly Listed[]) =>
    holder === undefined ? -1 : people.findIndex((each) => isSamePerson(holder, each));
  const positions = [findHolder(own, others), findHolder(others, own)];
  if (positions.includes(0)) return true;
  // A spouse's columns often have no name, so a stranger with the same date of birth could pass for them.
  return positions.some((at) => at > 0) && !haveOtherPhones(one, other);
}

function haveOtherPhones(...policies: readonly [Policy, Policy]): boolean {
  const [own = [], others = []] = policies.map(({ rows: [row] }) => listPhones(row));
  return own.length > 0 && others.length > 0 && !own.some((phone) => others.includes(phone));
}
