/** Reads the rows of one household, which has a policy for each of its plans. */

import { readWhole } from '../../../files/sheets/cells.ts';
import { Row } from '../../../files/sheets/row.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { splitVariant } from '../../../src/plan/id.ts';
import type { QuotePerson } from '../../../src/plan/types.ts';
import type { CensusRow, ListedPerson } from '../census/census-row.ts';
import { findDeparture, readElection } from '../census/eligibility.ts';
import type { Family } from '../census/families.ts';
import { readHome } from '../census/offer-cells.ts';
import { findHiosId, type Relationship } from '../census/values.ts';
import { readContact, readMembers } from './contact.ts';
import { readCredit, readStanding } from './credit-cells.ts';
import type { CurrentRows } from './current-rows.ts';
import { incomeColumns, readIncome } from './income.ts';
import { findPlanText, listCells } from './policy-cells.ts';
import { readRenewal } from './renewal-cells.ts';
import { readStated } from './stated.ts';
import type { Policies, Policy } from './tax-households.ts';
import { listUnreadablePeople } from './unreadable-people.ts';

type Rows = Policy['rows'];

export const listRows = ({ row, dependents }: Family): Rows => [row, ...dependents.map((each) => each.row)];

/** Reports the cells in which the rows contradict each other. */
const combine = (rows: Rows): Row =>
  new Row(
    rows.map(({ source }) => source),
    (cell) => rows[0].report(cell),
  );

export function readPolicies(family: Family, remarks: CurrentRows['remarks']): Policies {
  const all = listRows(family);
  const home = readTaxFacts(all);
  const people = readPeople(family);
  const household = readContact(all);
  const toPolicy = (rows: Rows): Policy => {
    const { name, phone, language, ...contact } = readContact(rows);
    const [insurer] = rows.flatMap((row) => listCells(row, 'insurer'));
    const {
      people: own,
      doubts,
      ...credit
    } = readCredit(
      rows,
      people.filter(({ row }) => rows.includes(row)),
    );
    const renewal = readRenewal(rows[0]);
    const client = {
      ...contact,
      ...renewal,
      ...credit,
      name: (rows[0] !== family.row && rows[0].dependentName) || name || household.name,
      phone: phone || household.phone,
      language: language || household.language,
      planId: readPlan(rows),
      insurer: insurer?.text ?? '',
      stated: readStated(rows),
      remarks: [...new Set(rows.flatMap((row) => remarks.get(row) ?? [])), ...doubts, ...renewal.remarks],
    };
    return { client, rows, home, people: own };
  };
  const covered = new Set(
    people.filter(({ person }) => person.needsCoverage !== false).map(({ row }) => row),
  );
  const [first, ...others] = splitByPlan(all, covered);
  return [toPolicy(first), ...others.map(toPolicy)];
}

function readTaxFacts(rows: Rows): Policy['home'] {
  const [shared, { table }] = [combine(rows), rows[0]];
  const column = incomeColumns.find((each) => !shared.isBlank(each));
  const income = column && readIncome(shared, table, column);
  const previousIncome = readIncome(shared, table, 'previousIncome');
  const householdSize = shared.read('householdSize', readWhole);
  return {
    ...readHome(shared),
    ...(income !== undefined && { income }),
    ...(previousIncome !== undefined && { previousIncome }),
    ...(householdSize !== undefined && { householdSize }),
  };
}

/** The first policy also gets the rows of people who are not covered. */
function splitByPlan(rows: Rows, covered: ReadonlySet<CensusRow>): readonly [Rows, ...Rows[]] {
  const toPlan = (row: CensusRow) => splitVariant(findPlanText(row)).standardId.toLowerCase();
  const stating = rows.filter((row) => covered.has(row) && toPlan(row) !== '');
  const [, ...others] = groupBy(stating, toPlan).values();
  if (others.length === 0) return [rows];
  for (const row of rows.filter((each) => covered.has(each) && toPlan(each) === ''))
    row.refuse(toPlanColumn([row]), 'is empty, but the household has several plans: say which one');
  const apart = new Set(others.flat());
  return [
    [rows[0], ...rows.slice(1).filter((row) => !apart.has(row))],
    ...others.flatMap(([first, ...more]): Rows[] => (first ? [[first, ...more]] : [])),
  ];
}

/** An ID is better than a name. */
function toPlanColumn(rows: Rows): string {
  const has = (column: string) => rows.some((row) => listCells(row, column).length > 0);
  return !rows[0].cells.has('plan') || (!has('plan') && has('planName')) ? 'planName' : 'plan';
}

function readPlan(rows: Rows): string {
  const read = (text: string) => findHiosId(text) ?? (/^n\/?a$|^none$/i.test(text) ? undefined : text);
  return combine(rows).require(toPlanColumn(rows), read) ?? '';
}

/** Whoever waives still counts toward the household's size. */
function toQuoted({ relationship, ...person }: ListedPerson, hasWaived: boolean): QuotePerson {
  return { ...person, ...(relationship && { relationship }), ...(hasWaived && { needsCoverage: false }) };
}

function readPeople({ row: head, dependents }: Family) {
  const read = (row: CensusRow, relationship: Relationship | undefined) => {
    const { coverage, column } = readElection(row, relationship ?? 'self');
    const members = row.readMembers(relationship);
    const relatives = row.listRelatives();
    if (members.length > 1 && (coverage === 'waived' || relationship === 'spouse'))
      row.refuse(coverage === 'waived' ? column : 'relationship', 'is for several people: give each a row');
    const isAlone = members.length === 1 && relatives.length === 0 && dependents.length === 0;
    const isTier = coverage !== 'any' && coverage !== 'waived';
    if (row === head && isTier && isAlone !== (coverage === 'employee'))
      row.refuse(
        column,
        'does not fit the people who are listed: say for each person whether they are covered',
      );
    const role = members.length > 1 && relationship === 'self' ? undefined : relationship;
    const describe = (read: ListedPerson[], prefix: string, hasWaived: boolean, relative = role) => {
      const people = read.length > 0 ? read : listUnreadablePeople(row, prefix, relative);
      const named = readMembers(row, prefix, people.length, head);
      return people.map((each, at) => ({
        row,
        person: toQuoted(each, hasWaived),
        member: named[at] ?? { name: '' },
        // One cell for several people speaks only for the first.
        standing: at === 0 ? readStanding(row, prefix) : undefined,
      }));
    };
    const isApart = row !== head && (row.cells.has('dependent.birth') || row.cells.has('dependent.age'));
    return [
      ...describe(
        members.map((each) => ({ ...each, relationship: role })),
        isApart ? 'dependent.' : '',
        coverage === 'waived',
      ),
      ...relatives.flatMap((each) => describe(each.read(), each.prefix, each.hasWaived, each.relationship)),
    ];
  };
  for (const { row } of dependents) {
    const reason = findDeparture(row);
    if (reason !== undefined)
      row.problems.push(
        `${row.place.file} row ${row.place.row}: ${reason}. Remove the row, or mark the person as waived.`,
      );
  }
  const { named, relatives } = head.table;
  return [
    ...read(head, named.has('relationship') || relatives.length > 0 ? 'self' : undefined),
    ...dependents.flatMap(({ row, relationship }) => read(row, relationship)),
  ];
}
