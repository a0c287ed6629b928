/** Finds who already has a policy for the year to renew for. */
import { groupBy } from '../../lib/group-by.ts';
import { findDeparture } from '../census/eligibility.ts';
import { readStatus } from '../census/values.ts';
import type { NewPolicy } from './client.ts';
import { listCells, readDates, readTerm } from './policy-cells.ts';
import { indexPolicies, isSamePerson, listCovered } from './policy-index.ts';
import { findStatedNetPremium } from './stated.ts';
import { findSharedPhones, type Policies, type Policy } from './tax-households.ts';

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
  // Each year counts by itself, because a client may have a new last name.
  const sharedPhones = new Set([...findSharedPhones(current.flat()), ...findSharedPhones(arriving)]);
  const index = indexPolicies(current.flat(), sharedPhones);
  const added: Policy[] = [];
  const found = arriving.map((policy) => readNewPolicy(policy, planYear)).sort(byPrecedence);
  const pairs = found.flatMap((each) => {
    const { policy } = each;
    const owners = index.findSameClient(policy);
    if (owners.length > 0) return owners.map((owner) => ({ ...each, owner }));
    index.add(policy);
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
