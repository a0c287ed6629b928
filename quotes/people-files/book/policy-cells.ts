/** What one row of a client list says about its policy: the plan, the kind of benefit, and the year. */
import { saysNothing } from '../../../files/sheets/cells.ts';
import type { CensusRow } from '../census/census-row.ts';
import { findHiosId, readBenefits } from '../census/values.ts';
import { medicalPolicies, otherPolicies } from '../census/vocabulary/topics.ts';

/** Returns the filled cells of all columns with one meaning. */
export function listCells({ table, cells }: CensusRow, meaning: string) {
  return (table.byMeaning.get(meaning) ?? [])
    .map(([name, { header }]) => ({ header, text: cells.text(name) }))
    .filter(({ text }) => text !== '' && !saysNothing(text))
    .map((cell) => ({ ...cell, quoted: `${cell.header} is "${cell.text.slice(0, 80)}"` }));
}

/** Returns the plan's ID or, without one, its name; empty if the row has neither. */
export function findPlanText(row: CensusRow): string {
  const texts = [...listCells(row, 'plan'), ...listCells(row, 'planName')].map(({ text }) => text);
  return texts.map(findHiosId).find(Boolean) ?? texts.find((text) => !/^none$/i.test(text)) ?? '';
}

/** `Everyday + Vision + Adult Dental` is a medical plan, and `Dental + Vision` is not. */
const isOtherPolicy = (text: string): boolean =>
  otherPolicies.isIn(text) &&
  (readBenefits(text) === false || !(medicalPolicies.isIn(text) || text.includes('+')));

/** Columns such as `Plan Type` or `Metal Level`, which matter only if they name another benefit. */
const kinds = /(?:plan|policy|product|insurance|^)\W?(?:type|category)$|metal/i;

/**
 * Returns the cell that says that the policy is not medical, in words.
 *
 * @param position of the row in its table
 */
export function findOtherBenefit(row: CensusRow, position: number): string | undefined {
  const unused = row.table.columns.filter(
    ({ header, name, isCorrected }) => name === undefined && !isCorrected && kinds.test(header),
  );
  const cells = [
    ...['product', 'coverage', 'planName', 'plan'].flatMap((meaning) => listCells(row, meaning)),
    ...unused.map(({ header, texts }) => ({ header, text: texts[position] ?? '' })),
  ];
  const cell = cells.find(({ text }) => isOtherPolicy(text));
  return cell && `${cell.header} is "${cell.text.slice(0, 80)}", which is not a Marketplace health plan`;
}

export interface Term {
  /** The plan year, if the row leaves no doubt about it. */
  readonly year?: { readonly value: number; readonly quoted: string };
  /** The first day, or as much of it as is known; empty if nothing is. Later ones sort last. */
  readonly start: string;
  /** Why the policy may not be the current year's. */
  readonly doubt?: string;
}

/** Returns the days in all columns with one meaning, as far as they are known: whole, as a year, or empty. */
export const readDates = (row: CensusRow, meaning: string, currentYear: number) =>
  listCells(row, meaning).map(({ text, quoted }) => {
    const day = row.table.readDays(text, `${currentYear + 30}`)[0] ?? /20\d\d/.exec(text)?.[0] ?? '';
    return { day, quoted, value: Number(day.slice(0, 4)), isYear: /^(?:PY ?)?20\d\d$/i.test(text) };
  });

export const endsWithYear = (row: CensusRow, year: number): boolean =>
  readDates(row, 'endDate', year).some(({ day }) => day === `${year}-12-31`);

/** An insurer keeps the first effective date for as long as a policy is renewed, so an early one proves nothing. */
export function readTerm(row: CensusRow, currentYear: number): Term {
  const cells = readDates(row, 'planYear', currentYear).sort((a, b) => b.day.localeCompare(a.day));
  const [latest] = cells;
  if (latest === undefined) return { start: '' };
  const { day: start, quoted } = latest;
  if (start === '') return { start, doubt: `${quoted}, which is not a year or a date.` };
  // Under a plain `Year`, an early one may be the year in which the client joined.
  const wording = row.table.named.get('planYear')?.wording ?? '';
  const stated = /plan|policy|coverage|benefit/i.test(wording)
    ? cells.find(({ isYear }) => isYear)
    : undefined;
  const year = stated ?? (latest.value >= currentYear ? latest : undefined);
  if (year !== undefined) return { start, year };
  const end = readDates(row, 'endDate', currentYear).find(({ day }) => day !== '');
  if (end === undefined)
    return { start, doubt: `${quoted}. Check that this is still the plan in ${currentYear}.` };
  return end.value < currentYear ? { start, year: end } : { start };
}
