/** Finds who already has a policy for the year to renew for. */
import { groupBy } from '../../../src/lib/group-by.ts';
import { findDeparture } from '../census/eligibility.ts';
import { readStatus } from '../census/values.ts';
import { unpaidStatuses } from '../census/vocabulary/cells.ts';
import { isOneOf, toTopic } from '../census/vocabulary/phrases.ts';
import type { NewPolicy } from './client.ts';
import { endsWithYear, listCells, readDates, readTerm } from './policy-cells.ts';
import { indexPolicies, isSameMember, listCovered } from './policy-index.ts';
import { readIsAutomatic } from './renewal-cells.ts';
import { findStatedNetPremium } from './stated.ts';
import { findSharedPhones, type Policies, type Policy } from './tax-households.ts';

/**
 * Returns the households with their new policies. Whoever has only a new policy is a client, too, unless
 * the same plan is canceled in both years: that is a former client, who has lost no coverage.
 *
 * @param arriving the policies for `planYear`
 * @param ended those of the year before that are no longer active
 */
export function addNewPolicies(
  current: readonly Policies[],
  arriving: readonly Policy[],
  ended: readonly Policy[],
  planYear: number,
): { households: Policies[]; former: Policy[] } {
  // Each year counts by itself, because a client may have a new last name.
  const sharedPhones = new Set([...findSharedPhones(current.flat()), ...findSharedPhones(arriving)]);
  const index = indexPolicies(current.flat(), sharedPhones);
  const added: Policy[] = [];
  const doubts = new Map<Policy, readonly Policy[]>();
  const found = arriving.map((policy) => readNewPolicy(policy, planYear)).sort(byPrecedence);
  const pairs = found.flatMap((each) => {
    const { policy } = each;
    const { same: owners, doubtful } = index.find(policy);
    if (owners.length > 0) return owners.map((owner) => ({ ...each, owner }));
    doubts.set(policy, doubtful);
    index.add(policy);
    added.push(policy);
    return { ...each, owner: policy };
  });
  const byOwner = groupBy(pairs, ({ owner }) => owner);
  // A client whose own new policy was found leaves no doubt.
  const open = [...doubts].flatMap(([policy, others]) =>
    others.flatMap((other) =>
      byOwner.has(other) ? [] : [[policy, other] as const, [other, policy] as const],
    ),
  );
  const byDoubted = groupBy(open, ([policy]) => policy);
  const update = (policy: Policy) =>
    withDoubts(
      withNewPolicy(policy, byOwner.get(policy) ?? []),
      (byDoubted.get(policy) ?? []).map(([, other]) => other),
    );
  const households = current.map(([first, ...others]): Policies => [update(first), ...others.map(update)]);
  const former: Policy[] = [];
  const endedIndex = indexPolicies(ended, sharedPhones);
  for (const policy of added.map(update)) {
    const earlier = endedIndex.find(policy).same;
    if (earlier.some((each) => isCanceledTwice(each, policy))) former.push(policy);
    else households.push([withExpiredPlan(policy, earlier, planYear)]);
  }
  return { households, former };
}

/** In doubt, nobody is taken to have enrolled, and both rows say why. */
function withDoubts(policy: Policy, others: readonly Policy[]): Policy {
  const { remarks = [] } = policy.client;
  const doubts = others.map(
    ({ client }) =>
      `Row ${client.row} may be the same client in another plan year. Check whether they have enrolled.`,
  );
  return doubts.length === 0
    ? policy
    : { ...policy, client: { ...policy.client, remarks: [...remarks, ...doubts] } };
}

/** Unlike a terminated policy, a canceled one never took effect (45 CFR 155.430(e)). */
const neverBegan = ({ rows: [row] }: Policy): boolean =>
  listCells(row, 'status').some(({ text }) => /^cancel/i.test(text));

const isCanceledTwice = (earlier: Policy, { client: { newPolicy } }: Policy): boolean =>
  neverBegan(earlier) && newPolicy?.isCanceled === true && newPolicy.planId === earlier.client.planId;

/** From January, an export may call last year's policy inactive. If it ran through December, it is the one to renew. */
function withExpiredPlan(policy: Policy, earlier: readonly Policy[], planYear: number): Policy {
  const expired = earlier.find((each) => endsWithYear(each.rows[0], planYear - 1) && !neverBegan(each));
  const { planId = '', insurer = '', stated = [] } = expired?.client ?? {};
  return { ...policy, client: { ...policy.client, planId, insurer, stated } };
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

const [isUnpaidStatus, unpaid] = [isOneOf(unpaidStatuses), toTopic(`unpaid, ${unpaidStatuses}`)];
/** Such as `PendingEffectuation` or `Active - binder due`. */
const saysUnpaid = ({ text }: { text: string }): boolean => isUnpaidStatus(text) || unpaid.isIn(text);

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
  const statuses = rows.flatMap((each) => listCells(each, 'status'));
  const netPremium = findStatedNetPremium(client.stated);
  const unclear = statuses.find(({ text }) => (readStatus(text) ?? 'left') === 'left');
  const newPolicy = {
    isCanceled,
    isAutomatic: readIsAutomatic(row),
    isUnpaid: (!isCanceled && netPremium !== 0 && statuses.some(saysUnpaid)) || undefined,
    planId: client.planId,
    planName: listCells(row, 'planName')[0]?.text,
    insurer: client.insurer || undefined,
    start: isDay ? start : undefined,
    netPremium,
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
    (person) => !enrolled.some((other) => isSameMember(person, other)),
  );
  const missingPeople = (isActive(first) && missing.length) || undefined;
  // No renewal moves a plan onto the exchange.
  const hasMoved = client.isOffExchange && !first.policy.client.isOffExchange;
  const newPolicy = { ...first.newPolicy, missingPeople, ...(hasMoved && { isAutomatic: false }) };
  return { ...policy, client: { ...client, newPolicy } };
}
