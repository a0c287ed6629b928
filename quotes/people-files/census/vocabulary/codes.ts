/** Letters whose meaning depends on the other values in their column. A letter is unreadable if no rule fits. */
import { toBase } from '../columns.ts';
import { isOneOf } from './phrases.ts';

/** The first rule that fits counts. A comment above a rule names what else the letter could mean. */
interface Code {
  readonly code: string;
  readonly means: string;
  /** The column must have one of these. */
  readonly beside?: string;
  /** The column must have none of these. */
  readonly unless?: string;
  /** Whether it only fits a file without dependents. */
  readonly isForSingles?: true;
}

const tiers = 'es, ec, ef, esc, ech, esp, f, fam, family, ee/emp/employee/e 1/sp/spouse/ch/child*/fam*';

const checkMarks = ['✓', '✔', '☑', '☒'];

const marks: readonly Code[] = [
  ...[...checkMarks, 'sí', 'si'].map((code) => ({ code, means: 'Yes' })),
  // Or crossed out.
  { code: 'x', means: 'Yes', unless: 'check mark' },
  { code: 't', means: 'Yes', beside: 'f' },
  { code: 'f', means: 'No', beside: 't' },
];

const codes: Readonly<Record<string, readonly Code[] | undefined>> = {
  status: [
    // Or widowed.
    { code: 'w', means: 'Waived', unless: 'm, s, married, single, divorced' },
    // Or temporary, which is not eligible either.
    { code: 't', means: 'Terminated', beside: 'a, active' },
    { code: 't', means: 'Not eligible' },
    // Or an intern.
    { code: 'i', means: 'Inactive', beside: 'a' },
    // Or pending, which is quoted, too.
    { code: 'p', means: 'Part-time', beside: 'f, ft' },
    { code: 'p', means: 'Active' },
    // Or a family.
    { code: 'f', means: 'Full-time', unless: 'm, s, e, ee, single' },
    { code: 's', means: 'Salaried', beside: 'h' },
    { code: 'h', means: 'Hourly', beside: 's' },
    // Or left.
    { code: 'l', means: 'On leave' },
    // Or the employee and a spouse.
    { code: 'e', means: 'Enrolled', unless: 's, c, f' },
    { code: 's', means: 'Active', unless: 'e, ee, c, f, w' },
    // Or tiers, which don't matter without dependents.
    { code: 'f', means: 'Active', isForSingles: true },
    { code: 'e', means: 'Active', unless: 's, c', isForSingles: true },
    { code: 's', means: 'Active', unless: 'e, ee, c, w', isForSingles: true },
  ],
  coverage: [
    ...marks,
    // Or the first of several tiers.
    { code: '1', means: 'Yes', unless: '2, 3, 4, 5' },
    { code: '0', means: 'No' },
    { code: 'f', means: 'Family', unless: 'm' },
    // Single. Beside another code for the employee alone, it may be the spouse, unless that has a code, too.
    { code: 's', means: 'Employee only', unless: 'm, e, ee, eo, i, ind*, ee/employee only' },
    { code: 's', means: 'Employee only', beside: 'es, esp, ee/emp/employee sp/spouse' },
    // Or enrolled, with the whole family.
    { code: 'e', means: 'Employee only', beside: `${tiers}, s, c` },
    { code: 'e', means: 'Enrolled', isForSingles: true },
  ],
  waived: marks,
  active: marks,
  inactive: marks,
  tobacco: marks,
};

/**
 * Returns the codes among a column's values that can be read, each with its word.
 *
 * @param name the column's meaning
 */
export function readCodes(
  name: string,
  values: readonly string[],
  hasDependents: boolean,
): Map<string, string> {
  const words = new Map<string, string>();
  for (const { code, means, beside, unless, isForSingles } of codes[toBase(name)] ?? []) {
    const found = values.filter((text) => text.toLowerCase() === code && !words.has(text));
    if (found.length === 0 || (isForSingles && hasDependents)) continue;
    const others = values
      .filter((text) => !found.includes(text))
      .map((text) => (checkMarks.includes(text) ? 'check mark' : text));
    const has = (list: string) => others.some(isOneOf(list));
    if ((beside === undefined || has(beside)) && (unless === undefined || !has(unless)))
      for (const text of found) words.set(text, means);
  }
  return words;
}
