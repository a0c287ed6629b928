/** Finds the policies of one tax household, which share one credit. Each stays a client of its own. */
import { groupBy } from '../../../src/lib/group-by.ts';
import { splitVariant } from '../../../src/plan/id.ts';
import { independentAge } from '../../../src/plan/rating/household.ts';
import type { QuotePerson } from '../../../src/plan/types.ts';
import type { CensusRow } from '../census/census-row.ts';
import { isName } from '../census/census-table.ts';
import { splitName } from '../people/names.ts';
import type { Client, Household } from './client.ts';
import type { Member } from './contact.ts';
import { haveDifferences } from './differences.ts';

export interface Listed {
  readonly person: QuotePerson;
  readonly member: Member;
}

/** A client as read from their own rows, before households are joined. */
export interface Policy {
  readonly client: Omit<Client, 'household' | 'members' | 'problems'>;
  readonly rows: readonly [CensusRow, ...CensusRow[]];
  readonly home: Omit<Household, 'people'>;
  readonly people: readonly Listed[];
}

/** The policies of one tax household. */
export type Policies = readonly [Policy, ...Policy[]];

/** Bounds the comparisons within a household. More rows than this that look alike are a coincidence. */
const maxPolicies = 8;

const isCovered = ({ person }: Listed): boolean => person.needsCoverage !== false;

const isSame = (one: Listed, other: Listed): boolean =>
  one.person.age === other.person.age && one.member.birthDate === other.member.birthDate;

/** Someone who is not on one policy may be on another, and counts once. */
function listUncovered(policies: readonly Policy[]): Listed[] {
  const covered = policies.flatMap(({ people }) => people.filter(isCovered));
  const found: Listed[] = [];
  for (const { people } of policies) {
    const known = [...covered.filter((each) => !people.includes(each)), ...found];
    found.push(...people.filter((each) => !isCovered(each) && !known.some((other) => isSame(each, other))));
  }
  return found;
}

const countPeople = (policies: Policies): number =>
  policies.flatMap(({ people }) => people.filter(isCovered)).length + listUncovered(policies).length;

const fitSize = (policies: Policies): boolean =>
  countPeople(policies) <= (policies[0].home.householdSize ?? 0);
const fillSize = (policies: Policies): boolean => countPeople(policies) === policies[0].home.householdSize;

/** Whether at most two adults and their children are on different plans. */
function mayBeFamily(policies: Policies): boolean {
  const adults = policies.flatMap(({ people }) =>
    people.filter((each) => isCovered(each) && each.person.age >= independentAge),
  );
  return adults.length <= 2 && new Set(policies.map(({ client }) => client.planId)).size > 1;
}

function areNeighbors(policies: Policies): boolean {
  const rows = policies.flatMap(({ rows }) => rows.map(({ place }) => place.row));
  return Math.max(...rows) - Math.min(...rows) < rows.length;
}

const haveNoDifferences = (policies: Policies): boolean =>
  policies.every((one) => policies.every((other) => !haveDifferences(one.rows[0], other.rows[0])));

const toLastName = ({ rows: [row] }: Policy): string => row.person.name.last;
const toAddress = ({ rows: [row] }: Policy): string => row.person.street ?? '';
const toPhone = ({ rows: [row] }: Policy): string => row.person.phones[0] ?? '';

/** Returns the phone numbers that clients with different last names have, such as the agency's own. */
export function findSharedPhones(policies: readonly Policy[]): Set<string> {
  const byPhone = [...groupBy(policies, toPhone)];
  return new Set(byPhone.flatMap(([phone, all]) => (new Set(all.map(toLastName)).size > 1 ? phone : [])));
}

/** A family ID decides alone. A subscriber ID or a client ID does not, because each policy may have its own. */
const hasFamilyId = ({ rows: [row] }: Policy): boolean =>
  row.key !== '' && /family|household/i.test(row.table.named.get('familyId')?.wording ?? '');

/** Evidence that policies with the same place, income, and household size are one household. */
interface Clue {
  /** Returns what the policies must also share; empty if the clue does not apply to this one. */
  readonly read: (policy: Policy, sharedPhones: ReadonlySet<string>) => string;
  /** Whether the incomes may differ, or be missing. */
  readonly ignoresIncome?: true;
  readonly decide: (policies: Policies) => 'join' | 'refuse' | 'remark' | false;
}

const unlessFamilyId =
  (read: Clue['read']): Clue['read'] =>
  (policy, sharedPhones) =>
    hasFamilyId(policy) ? '' : read(policy, sharedPhones);

/** From the strongest to the weakest. */
const clues: readonly Clue[] = [
  // The policies share an ID.
  { read: ({ rows: [row] }) => (isName(row.table.keyColumn) ? '' : row.key), decide: () => 'join' },
  // Each row lists the whole household, and says who is on its policy.
  {
    read: ({ people }) =>
      people.every(isCovered) || people.some(({ member }) => member.birthDate === undefined)
        ? ''
        : people
            .map(({ member }) => member.birthDate)
            .sort()
            .join(),
    decide: (policies) =>
      listUncovered(policies).length < policies[0].people.filter((each) => !isCovered(each)).length && 'join',
  },
  // The policies share a street address or, without one, a phone number that only one last name has.
  {
    read: unlessFamilyId(
      (policy, sharedPhones) =>
        toAddress(policy) ||
        (toLastName(policy) && !sharedPhones.has(toPhone(policy)) ? toPhone(policy) : ''),
    ),
    decide: (policies) => (fitSize(policies) ? 'join' : mayBeFamily(policies) && 'refuse'),
  },
  // The policies share a street address. Each row may have that person's own income, or only the first may have the
  // household's.
  {
    read: unlessFamilyId(toAddress),
    ignoresIncome: true,
    decide: (policies) => fitSize(policies) && (haveNoDifferences(policies) ? 'refuse' : 'remark'),
  },
  // The policies share a last name.
  {
    read: unlessFamilyId((policy) => toLastName(policy) && `${toLastName(policy)} ${toAddress(policy)}`),
    decide: (policies) => {
      const fits = policies[0].home.householdSize === undefined ? mayBeFamily(policies) : fitSize(policies);
      if (fits && haveNoDifferences(policies) && (fillSize(policies) || areNeighbors(policies)))
        return 'refuse';
      return fitSize(policies) && 'remark';
    },
  },
  // Nothing else, but the people fit into one household of that size.
  {
    read: unlessFamilyId((policy) => `at ${toAddress(policy)}`),
    decide: (policies) =>
      fitSize(policies) &&
      haveNoDifferences(policies) &&
      (fillSize(policies) && areNeighbors(policies) ? 'refuse' : 'remark'),
  },
];

/** Joins the policies of one household. Where the file leaves that in doubt, they are refused or get a remark. */
export function joinHouseholds(listed: readonly Policies[]): Policies[] {
  refuseTwiceCovered(listed.flat());
  const sharedPhones = findSharedPhones(listed.flat());
  return clues.reduce<Policies[]>(
    (households, { read, decide, ignoresIncome }) => {
      const groups = groupBy(households, (household) => {
        const { zipCode, county, householdSize, ...home } = household[0].home;
        const income = ignoresIncome ? 0 : home.income;
        const shared = income === undefined ? '' : read(household[0], sharedPhones);
        return shared === '' ? household : JSON.stringify([zipCode, county, income, householdSize, shared]);
      });
      return [...groups.values()].flatMap((group) => {
        const [first, ...others] = group.flat();
        if (first === undefined || group.length < 2 || others.length >= maxPolicies) return group;
        const policies: Policies = [first, ...others];
        const decision = decide(policies);
        if (decision === 'refuse')
          refuseAll(policies, 'may be in one household with', 'add a column "Family ID"');
        if (decision === 'remark') return group.map((each) => remarkOnOthers(each, policies));
        return decision === 'join' ? [policies] : group;
      });
    },
    [...listed],
  );
}

function remarkOnOthers([first, ...more]: Policies, all: Policies): Policies {
  const other = all.find((each) => each !== first && !more.includes(each))?.client.row;
  const remark = `Row ${other} may be in the same household. If so, they share one tax credit: add a column "Family ID".`;
  const remarks = [...new Set([...(first.client.remarks ?? []), remark])];
  return [{ ...first, client: { ...first.client, remarks } }, ...more];
}

function refuseAll(policies: readonly Policy[], problem: string, advice: string): void {
  for (const {
    rows: [row],
  } of policies) {
    const other = policies.find(({ rows }) => rows[0] !== row)?.client.row;
    const column = ['name', 'lastName', 'firstName', 'id', 'birth'].find((each) => row.cells.has(each));
    row.refuse(column ?? 'age', `${problem} row ${other}: ${advice}`);
  }
}

/** A client may also be in the columns for another client's spouse or children. */
function refuseTwiceCovered(policies: readonly Policy[]): void {
  const identify = ({ home }: Policy, { member }: Listed) =>
    JSON.stringify([
      home.zipCode,
      home.county,
      member.birthDate,
      splitName(member.name).first || home.income,
    ]);
  const heads = new Map<string, Policy>();
  for (const policy of policies) {
    const [head] = policy.people;
    if (head?.member.birthDate === undefined || !isCovered(head)) continue;
    heads
      .set(identify(policy, head), policy)
      .set(identify(policy, { ...head, member: { ...head.member, name: '' } }), policy);
  }
  for (const policy of policies) {
    for (const each of policy.people.slice(1).filter(isCovered)) {
      const other = heads.get(identify(policy, each));
      if (other !== undefined && other !== policy)
        refuseAll([policy, other], 'covers a person who is also covered in', 'list each person once');
    }
  }
}

/** Each client's quote has the whole household, with the people of the client's own policy first. */
export function toClients(policies: Policies): Client[] {
  const problems = [...new Set(policies.flatMap(({ rows }) => rows))].flatMap((row) => row.problems);
  const uncovered = listUncovered(policies);
  return policies.map((policy) => {
    const { client, home } = policy;
    const others = policies.filter((each) => each !== policy);
    const people = others.length === 0 ? policy.people : listTogether(policy, others, uncovered);
    const own = policy.rows.flatMap((row) => row.problems);
    const rows = others.map((each) => each.client.row).join(' and ');
    const remark = `In one household with row ${rows}, which has a policy of its own. They share one tax credit, and the Marketplace may divide it differently.`;
    const [file, isAffected] = [policy.rows[0].place.file, problems.length > 0 && own.length === 0];
    return {
      ...client,
      members: people.map(({ member }) => member),
      ...(others.length > 0 && {
        remarks: [...(client.remarks ?? []), remark],
        sharesWith: others.map(({ client: { row, planId, insurer = '' } }) => ({ row, planId, insurer })),
      }),
      [problems.length === 0 ? 'household' : 'draft']: {
        ...home,
        people: people.map(({ person }) => person),
      },
      ...(own.length > 0 && { unreadable: listUnreadable(policy) }),
      problems: isAffected
        ? [`${file} row ${client.row}: shares a tax credit with row ${rows}, which has an error.`]
        : own,
    };
  });
}

const listUnreadable = ({ rows }: Policy) =>
  rows.flatMap((row) => [...row.problemColumns].map(([problem, column]) => ({ problem, column })));

function listTogether(policy: Policy, others: readonly Policy[], uncovered: readonly Listed[]): Listed[] {
  const own = policy.people.filter(isCovered);
  const hasSelf = own.some(({ person }) => person.relationship === 'self');
  // Relationships are those to the policy's holder.
  const change = (
    { person: { relationship, ...person }, member }: Listed,
    changes: Partial<QuotePerson> = {},
  ) => ({
    person: { ...person, ...changes },
    member,
  });
  const elsewhere = others.flatMap(({ client, people }) => {
    const isOnExchange = !client.isOffExchange && splitVariant(client.planId).variant !== '00';
    return people
      .filter(isCovered)
      .map((each) => change(each, { needsCoverage: false, ...(isOnExchange && { hasOtherPlan: true }) }));
  });
  return [
    ...own.map((each) => (hasSelf ? each : change(each))),
    ...elsewhere,
    ...uncovered.map((each) => change(each)),
  ];
}
