/**
 * Parses and writes a column's "meaning," the text that maps it to plan values: `plan, planName` (the cell fills both),
 * `deductible / familyDeductible` (the cell has a pair), or `ignore`.
 */
import { type Correction, ignore } from '../../columns/corrections.ts';
import { findColumn, isOwnHeader } from './columns.ts';

/** How to read the numbers of a price column. */
export const shares = ['plan pays', 'coinsurance', 'fractions'] as const;
/** The deductible rule to assume for a column's prices that do not mention the deductible. */
export const terms = ['no deductible', 'after deductible'] as const;

/** One value of a plan that a column fills. */
export interface Target {
  /** The header under which an export writes this value, such as `deductible`. */
  readonly name: string;
  /** Which side of a pair such as `$500/$1,000` has the value. Undefined for the whole cell. */
  readonly half?: 0 | 1 | undefined;
  readonly share?: (typeof shares)[number] | undefined;
  readonly term?: (typeof terms)[number] | undefined;
  /** Whether the cell is a plan's name, from which only its type is taken. */
  readonly isFromName?: true;
}

export const typeFromName: Target = { name: 'planType', isFromName: true };

function parseTarget(text: string, half?: Target['half']): Target | undefined {
  if (isOwnHeader(text)) return { name: text, half };
  if (text === writeTarget(typeFromName)) return { ...typeFromName, half };
  const [name = '', ...qualifiers] = text.split(/ (?=\()/);
  const share = shares.find((each) => qualifiers.includes(`(${each})`));
  const term = terms.find((each) => qualifiers.includes(`(${each})`));
  const areKnown = qualifiers.length === [share, term].filter(Boolean).length;
  return areKnown && findColumn(name)?.kind === 'price' ? { name, half, share, term } : undefined;
}

function parseList(text: string, half?: Target['half']): (Target | undefined)[] {
  return text.trim() === ignore ? [] : text.split(',').map((each) => parseTarget(each.trim(), half));
}

/** Returns no targets for `ignore`, and undefined if the text is invalid. */
export function parseMeaning(meaning: string): readonly Target[] | undefined {
  // The slash of the type `yes/no` splits nothing.
  const [first = '', second, third] = meaning.split(/\/(?!no\))/);
  const targets = second === undefined ? parseList(first) : [...parseList(first, 0), ...parseList(second, 1)];
  if (third === undefined && targets.every((target) => target !== undefined)) return targets;
  // The name of a linked service may have commas and slashes.
  return isOwnHeader(meaning) ? [{ name: meaning }] : undefined;
}

const writeTarget = ({ name, share, term, isFromName }: Target): string =>
  [name, share && `(${share})`, term && `(${term})`, isFromName && '(from name)'].filter(Boolean).join(' ');

/** The opposite of `parseMeaning`. */
export function writeMeaning(targets: readonly Target[]): string {
  const halves = targets.some(({ half }) => half !== undefined) ? [0, 1] : [undefined];
  const lists = halves.map((side) => targets.filter(({ half }) => half === side));
  return lists.map((list) => list.map(writeTarget).join(', ') || ignore).join(' / ');
}

/** Whether a rule for reading a column makes that column part of the key that identifies a plan. */
export const isKey = ({ value, meaning }: Correction): boolean =>
  value === undefined && (parseMeaning(meaning) ?? []).some(({ name }) => name === 'plan');
