/** Finds who already has a policy for the year to renew for. */
import { groupBy } from '../../lib/group-by.ts';
import { toPlain } from '../census/corrections.ts';
import { findDeparture } from '../census/eligibility.ts';
import { splitName } from '../census/names.ts';
import { readStatus } from '../census/values.ts';
import type { NewPolicy } from './client.ts';
import { listPhones } from './differences.ts';
import { listCells, readDates, readTerm } from './policy-cells.ts';
import { findStatedNetPremium } from './stated.ts';
import type { Listed, Policies, Policy } from './tax-households.ts';

/**
 * Returns the households with their new policies. Whoever has only a new policy is a client, too, without a current plan.
 *
 * @param arriving the policies for `planYear`
 */
export function addNewPolicies(
  current: readonly Policies[],
  arriving: readonly Policy[],
  planYear: number,
): Policies[] {
  const index = new Map<string, Set<Policy>>();
  const remember = (policy: Policy) => {
    for (const key of listKeys(policy)) index.set(key, (index.get(key) ?? new Set<Policy>()).add(policy));
  };
  for (const policy of current.flat()) remember(policy);
  const added: Policy[] = [];
  const found = arriving.map((policy) => readNewPolicy(policy, planYear)).sort(byPrecedence);
  const pairs = found.flatMap((each) => {
    const { policy } = each;
    const candidates = new Set(listKeys(policy).flatMap((key) => [...(index.get(key) ?? [])]));
    const alike = [...candidates].filter((other) => haveSameHolder(policy, other));
    // A client may have a new phone number, but the number tells namesakes apart.
    const owners = alike.length > 1 ? alike.filter((other) => !haveOtherPhones(policy, other)) : alike;
    if (owners.length > 0) return owners.map((owner) => ({ ...each, owner }));
    remember(policy);
    added.push(policy);
    return { ...each, owner: policy };
  });
  const byOwner = groupBy(pairs, ({ owner }) => owner);
  const update = (policy: Policy) => withNewPolicy(policy, byOwner.get(policy) ?? []);
  const withoutPlan = ({ client, ...policy }: Policy): Policy => ({
    ...policy,
    client: { ...client, planId: '', insurer: '', stated: [] },
  });
  return [
    ...current.map(([first, ...others]): Policies => [update(first), ...others.map(update)]),
    ...added.map((policy): Policies => [withoutPlan(update(policy))]),
  ];
}

interface Found {
  readonly policy: Policy;
  readonly newPolicy: NewPolicy;
  /** The cell with a status that says neither active nor canceled. */
  readonly doubt: string | undefined;
}

const isActive = ({ newPolicy, doubt }: Found): boolean => !newPolicy.isCanceled && doubt === undefined;

/** An active policy outweighs a canceled one, and a later one replaces an earlier one. */
const byPrecedence = (a: Found, b: Found): number =>
  Number(isActive(b)) - Number(isActive(a)) ||
  (b.newPolicy.start ?? '').localeCompare(a.newPolicy.start ?? '');

function readNewPolicy(policy: Policy, planYear: number): Found {
  const { client, rows } = policy;
  const [row] = rows;
  const { start } = readTerm(row, planYear);
  const isDay = start.length === 10;
  // Some insurers cancel a policy by ending it on its first day.
  const lastUncovered = isDay ? start : `${planYear}-01-01`;
  const hasEnded = readDates(row, 'endDate', planYear).some(
    ({ day }) => day.length === 10 && day <= lastUncovered,
  );
  const isCanceled = hasEnded || findDeparture(row) !== undefined;
  const unclear = rows
    .flatMap((each) => listCells(each, 'status'))
    .find(({ text }) => (readStatus(text) ?? 'left') === 'left');
  const newPolicy = {
    isCanceled,
    planId: client.planId,
    planName: listCells(row, 'planName')[0]?.text,
    insurer: client.insurer || undefined,
    start: isDay ? start : undefined,
    netPremium: findStatedNetPremium(client.stated),
  };
  return { policy, newPolicy, doubt: isCanceled ? undefined : unclear?.quoted };
}

function withNewPolicy(policy: Policy, found: readonly Found[]): Policy {
  const [first] = found;
  if (first === undefined) return policy;
  const { client } = policy;
  if (first.doubt !== undefined) {
    const remark = `Row ${first.policy.client.row} has a policy for the new year, but ${first.doubt}. Check whether it is active.`;
    return { ...policy, client: { ...client, remarks: [...(client.remarks ?? []), remark] } };
  }
  const enrolled = found.filter(isActive).flatMap((each) => listCovered(each.policy));
  const missing = listCovered(policy).filter(
    (person) => !enrolled.some((other) => isSamePerson(person, other)),
  );
  const missingPeople = (isActive(first) && missing.length) || undefined;
  return { ...policy, client: { ...client, newPolicy: { ...first.newPolicy, missingPeople } } };
}

const listCovered = ({ people }: Policy): Listed[] =>
  people.filter(({ person }) => person.needsCoverage !== false);

const toBirth = ({ member }: Listed): string => member.birthDate ?? toPlain(member.name);

function isSamePerson(one: Listed, other: Listed): boolean {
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
function listKeys(policy: Policy): string[] {
  const [row] = policy.rows;
  const [last, place] = [splitName(row.name).last, policy.home.zipCode ?? policy.home.county];
  const [phone] = listPhones(row);
  const clues = [[row.key], [last, place], [last, phone], [place, phone]].filter((clue) =>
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
