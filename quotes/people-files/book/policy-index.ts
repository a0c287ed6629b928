/** Finds the policies of one client in two plan years. */
import { comparePeople, type Person } from '../people/compare-people.ts';
import { splitName } from '../people/names.ts';
import { createPeopleIndex } from '../people/people-index.ts';
import type { Listed, Policy } from './tax-households.ts';

export const listCovered = ({ people }: Policy): Listed[] =>
  people.filter(({ person }) => person.needsCoverage !== false);

/** A file has only the first names of a policy's other people. They get the holder's last name, ID, and contacts. */
function toPerson({ rows: [row], people }: Policy, listed: Listed): Person {
  const { member, person } = listed;
  const name =
    listed === people[0]
      ? row.person.name
      : splitName(member.name && `${member.name} ${row.person.name.last}`);
  return { ...row.person, name, birthDate: member.birthDate ?? '', age: person.age };
}

/** @param sharedPhones those that several last names have, such as the agency's own */
export function indexPolicies(policies: readonly Policy[], sharedPhones: ReadonlySet<string>) {
  const [holders, others] = [createPeopleIndex<Policy>('two times'), createPeopleIndex<Policy>('two times')];

  function listPeople(policy: Policy): Person[] {
    const sharesPhone = policy.rows[0].person.phones.some((phone) => sharedPhones.has(phone));
    return listCovered(policy).map((each) => ({ ...toPerson(policy, each), sharesPhone }));
  }

  function add(policy: Policy): void {
    for (const [at, person] of listPeople(policy).entries())
      (at === 0 ? holders : others).add(person, policy);
  }

  /** Returns the policies with the same holder, or whose holders are spouses who have swapped that role. */
  function find(policy: Policy): { readonly same: Policy[]; readonly doubtful: Policy[] } {
    const [holder, ...rest] = listPeople(policy);
    if (holder === undefined) return { same: [], doubtful: [] };
    const asHolder = holders.find(holder);
    const all = [...asHolder, ...others.find(holder), ...holders.find(...rest)];
    return {
      same: [...new Set(all.flatMap(({ item, verdict }) => (verdict === 'same' ? item : [])))],
      doubtful: asHolder.flatMap(({ item, verdict }) => (verdict === 'doubtful' ? item : [])),
    };
  }

  for (const policy of policies) add(policy);
  return { add, find };
}

/** Whether two people on the policies of one client are the same. Only their own names and ages tell them apart. */
export function isSameMember(...members: readonly [Listed, Listed]): boolean {
  const [one, other] = members.map(({ member, person }) => ({
    // Without a name, a date of birth or an age must do.
    name: splitName(members.every((each) => each.member.name) ? member.name : 'member'),
    birthDate: member.birthDate ?? '',
    age: person.age,
    id: '',
    phones: [],
    zipCode: 'home',
  }));
  return one !== undefined && other !== undefined && comparePeople(one, other, 'two times') === 'same';
}
