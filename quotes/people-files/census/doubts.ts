/** Checks a known header against its values and the other columns. */
import { readWhole } from '../../../files/sheets/cells.ts';
import { type Purpose, toBase, toPerson } from './columns.ts';
import { haveSuffixes } from './judge/family.ts';
import { arePersonal, readCoverage, readRelationship, readStatus } from './values.ts';
import { readCodes } from './vocabulary/codes.ts';
import { toTopic } from './vocabulary/phrases.ts';
import type { WrittenColumn } from './written-column.ts';

interface Named extends WrittenColumn {
  readonly name: string | undefined;
}

const find = (columns: readonly Named[], wanted: string) => columns.find(({ name }) => name === wanted);

/** Whether the values contradict the header. The column is then judged like an unknown one. */
export function isMisnamed(
  { name, header, values }: Named,
  columns: readonly Named[],
  cutoff: string,
): boolean {
  const hasRelatives = () =>
    values.some((text) => text.length > 1 && (readRelationship(text) ?? 'self') !== 'self');
  if (name === 'status') {
    const hasDependents = columns.some(
      (each) => each.name === 'relationship' || toPerson(each.name ?? '') !== '',
    );
    const codes = readCodes(name, values, hasDependents);
    const strange = values.filter((text) => readStatus(codes.get(text) ?? text) === undefined);
    return arePersonal(values) || hasRelatives() || strange.length > 1 || strange.some(readCoverage);
  }
  if (name === 'relationship') return arePersonal(values);
  // `2025 plan` is not the current one in 2026.
  if (name === 'plan') return Number.parseInt(header, 10) > 2000 && !header.startsWith(cutoff.slice(0, 4));
  if (name === 'coverage') return !find(columns, 'relationship') && hasRelatives();
  // `Terminated` may have dates, and `Members covered` may have names.
  if (name === 'inactive') return values.some((text) => /\d\d/.test(text));
  return name === 'coveredCount' && values.every((text) => readWhole(text) === undefined);
}

/** Returns why the user must confirm what a header says. */
export function findDoubt(
  column: Named,
  columns: readonly Named[],
  purpose: Purpose,
  cutoff: string,
): string | undefined {
  const { header, name = '', values } = column;
  if (values.length === 0) return undefined;
  if (name === 'id' && !find(columns, 'relationship') && !find(columns, 'familyId') && haveSuffixes(values))
    return `Some IDs in "${header}" differ only in their endings, which may mark dependents. If so, add a column "Relationship".`;
  if (name === 'age' && purpose === 'book' && !find(columns, 'birth')) return doubtYear(header, cutoff);
  if (name === 'relationship') return doubtRelationships(column, columns);
  return toBase(name) === 'coverage' && toPerson(name) !== '' ? doubtRelative(column, columns) : undefined;
}

/**
 * Returns a remark if a book's `Effective date` or `Plan year` is the one to quote for, and not that of its policies.
 * Only a list of policies, which has their status, is taken to be all of the new year.
 */
export function findQuoteYear(
  { header, name, values }: Named,
  columns: readonly Named[],
  cutoff: string,
): string | undefined {
  const isCurrent = /current/i.test(find(columns, 'plan')?.header ?? '');
  if (name !== 'planYear' || values.length === 0 || (find(columns, 'status') && !isCurrent)) return undefined;
  const year = Number(cutoff.slice(0, 4)) + 1;
  const isNewYear = new RegExp(`(?<!\\d)${year}|^\\d\\d?/\\d\\d?/${year % 100}$`);
  if (!values.every((text) => isNewYear.test(text))) return undefined;
  return `The column "${header}" has only ${year}, so it is taken as the year to renew for. If these clients have already enrolled, its meaning is "plan year".`;
}

/** Returns a remark on a column of next year's plans, which may be enrollments, proposals, or automatic renewals. */
export function findNextPlans(
  { header, name, values }: Named,
  columns: readonly Named[],
  cutoff: string,
): string | undefined {
  const year = Number(cutoff.slice(0, 4)) + 1;
  const isNext =
    name === 'renewalPlan' ? !find(columns, 'renewalType') : name === 'plan' && header.startsWith(`${year}`);
  if (!isNext || values.length === 0) return undefined;
  return `The column "${header}" is not used, because it doesn't say who has enrolled. For that, add a column "Renewal enrollment type" with the value Active, and say that this one means "renewal plan".`;
}

export function doubtYear(header: string, cutoff: string): string | undefined {
  const lastYear = cutoff.slice(0, 4);
  if (!header.toLowerCase().includes('current') && !header.includes(lastYear)) return undefined;
  return `"${header}" may hold the ages of ${lastYear}, but those on January 1 of the new year are needed. If it has those, its meaning is "age".`;
}

const contacts = toTopic('emergency, benefici*, contact name, kin');

/** If no row is marked as the employee's, the column may describe someone else, such as an emergency contact. */
function doubtRelationships({ header, values, texts }: Named, columns: readonly Named[]): string | undefined {
  if (values.some((text) => readRelationship(text) === 'self')) return undefined;
  const contact = columns.find((each) => contacts.isIn(each.header));
  if (contact !== undefined) return `"${header}" may belong to "${contact.header}", and not name dependents.`;
  const ids = find(columns, 'id')?.texts.filter(Boolean) ?? [];
  const hasOwnIds = ids.length === texts.length && new Set(ids).size === ids.length && texts.includes('');
  if (!hasOwnIds || find(columns, 'familyId') || columns.some(({ name }) => name?.startsWith('dependent.')))
    return undefined;
  return `"${header}" may not name dependents, because each row has an ID of its own and none is marked as the employee.`;
}

/** `Spouse coverage` needs a `Spouse DOB`, unless it covers nobody and no dependent is listed elsewhere. */
function doubtRelative({ header, name = '', values }: Named, columns: readonly Named[]): string | undefined {
  const listed = columns.flatMap((each) =>
    ['birth', 'age'].includes(toBase(each.name ?? '')) ? toPerson(each.name ?? '') : [],
  );
  if (listed.includes(toPerson(name))) return undefined;
  const hasOthers = listed.some(Boolean) || find(columns, 'relationship') !== undefined;
  if (!hasOthers && values.every((text) => readCoverage(text) === 'waived')) return undefined;
  return `"${header}" says who enrolls, but no column has that dependent's date of birth. Add one, or give each dependent a row with their own coverage.`;
}
