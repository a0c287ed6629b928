/** What a judge sees of a column, and what it can find. */
import type { Column, Purpose } from '../columns.ts';
import { readCodes } from '../vocabulary/codes.ts';
import type { Topic } from '../vocabulary/phrases.ts';
import { children, fillers, spouses } from '../vocabulary/topics.ts';

/** What the recognized columns say about the table. Its lists have an entry for each row. */
export interface TableFacts {
  readonly purpose: Purpose;
  /** An end date from this day on changes nothing. */
  readonly cutoff: string;
  readonly has: (column: Column) => boolean;
  readonly hasTiers: boolean;
  /** In rows or columns of their own. */
  readonly dependentCount: number;
  /** Undefined if no column has relationships. */
  readonly areDependents: readonly boolean[] | undefined;
  /** Empty if the table has no IDs. */
  readonly keys: readonly string[];
  readonly names: readonly string[];
}

export interface Evidence extends TableFacts {
  /** In lowercase words. */
  readonly header: string;
  /** Whether the header only describes a person or a job, such as `Department`. */
  readonly isDescriptive: boolean;
  readonly cells: readonly string[];
  /** Each once, without blanks. */
  readonly values: readonly string[];
}

export interface Finding {
  /** Such as `statuses`. */
  readonly holds: string;
  /** Whether to read the column, to stop and ask because it clearly changes a price, or to go on with a remark. */
  readonly action: 'use' | 'ask' | 'remark';
  /** The column's meaning, if one fits the whole header. */
  readonly column?: string | undefined;
  /** What to do if no meaning fits. */
  readonly advice?: string;
}

/** Returns undefined to leave the column to the next judge. */
export type Judge = (column: Evidence) => Finding | 'harmless' | undefined;

export const askIf = (isClear: boolean): Finding['action'] => (isClear ? 'ask' : 'remark');

export const most = (values: readonly string[], test: (text: string) => boolean): boolean =>
  values.filter(test).length >= values.length / 2;

/** Dependents' blanks don't count if all are blank, because the column is then about employees. */
export function hasBlanks({ cells, areDependents }: Evidence): boolean {
  const isForAll = cells.some((text, at) => text !== '' && areDependents?.[at]);
  return cells.some((text, at) => text === '' && (isForAll || !areDependents?.[at]));
}

/** Whether the column tells any employees apart. */
export const varies = (column: Evidence): boolean => column.values.length > 1 || hasBlanks(column);

/** Returns the values as a column with this meaning would read them, with words for its codes. */
export function readAsColumn({ values, dependentCount }: Evidence, name: string): string[] {
  const words = readCodes(name, values, dependentCount > 0);
  return values.map((text) => words.get(text) ?? text);
}

/** Whether a header mentions the first topic, and all its other words are fillers or belong to these topics. */
export function isOnlyAbout(header: string, topic: Topic, ...others: readonly Topic[]): boolean {
  const rest = [topic, ...others, fillers].reduce((words, each) => each.removeFrom(words), header);
  return topic.isIn(header) && rest === '';
}

export const namesDependent = (header: string): boolean => spouses.isIn(header) || children.isIn(header);

/** Splits `child 2 smoker` into `child2.`, the prefix of that dependent's columns, and `smoker`. */
export function splitPerson(header: string): { readonly prefix: string; readonly rest: string } {
  if (spouses.isIn(header)) return { prefix: 'spouse.', rest: spouses.removeFrom(header) };
  const words = children.removeFrom(header).split(' ');
  const number = words.find(Number);
  // `Children covered` is about all of them.
  if (!children.isIn(header) || number === undefined) return { prefix: '', rest: header };
  const person = header.includes('dep') ? 'dependent' : 'child';
  return { prefix: `${person}${number}.`, rest: words.filter((word) => word !== number).join(' ') };
}
