/** Decides what each column means: by the user's correction, else by a layout, else by its header, else by its values. */

import { ignore, toPlain } from '../../../files/columns/corrections.ts';
import type { ReviewedColumn } from '../../../files/columns/review.ts';
import {
  findReads,
  isNeeded,
  type Purpose,
  readMeaning,
  toBase,
  toColumn,
  toLabel,
  toPerson,
} from './columns.ts';
import { doubtYear, findDoubt, findNextPlans, findQuoteYear, isMisnamed } from './doubts.ts';
import type { Finding, TableFacts } from './judge/evidence.ts';
import { judgeColumn } from './judge/judge-column.ts';
import { findHiosId, isTier, readRelationship } from './values.ts';
import { readCodes } from './vocabulary/codes.ts';
import { isOneOf } from './vocabulary/phrases.ts';
import { replaceValues, type WrittenColumn } from './written-column.ts';

export interface ReadColumn extends WrittenColumn {
  /** Such as `birth`, `child2.birth` or `status#2`. Undefined if the column is not used. */
  name: string | undefined;
  source: ReviewedColumn['source'];
  question?: ReviewedColumn['question'];
  /** What the user should know about how it was read. */
  remark?: string | undefined;
  /** Whether its values need not be judged. */
  isSettled: boolean;
  /** Whether its header has a meaning that is not needed here. */
  readonly isUnneeded: boolean;
}

type Taken = Map<string, ReadColumn>;

export function readColumns(
  written: readonly WrittenColumn[],
  purpose: Purpose,
  cutoff: string,
): ReadColumn[] {
  const columns = written.map((column) => readHeader(column, purpose));
  for (const column of columns) if (column.source === 'header') checkHeader(column, columns, purpose, cutoff);
  // Without relationships, no row of a book is a dependent's own, so `Dependent ages` belongs to the client's.
  if (purpose === 'book' && !columns.some(({ name }) => name === 'relationship'))
    for (const column of columns) column.name = column.name?.replace('dependent.', 'dependent1.');
  const taken: Taken = new Map();
  const ranked = columns.map((column) => ({ column, rank: rank(column) })).sort((a, b) => a.rank - b.rank);
  for (const { column } of ranked) if (column.name !== undefined) take(taken, column, column.name);

  let facts = toFacts(taken, purpose, cutoff);
  const judge = (column: ReadColumn) =>
    column.isSettled ? undefined : judgeColumn(column.wording, column.texts, column.isUnneeded, facts);
  // A column of relationships changes how the others are judged.
  const findings = columns.map(judge);
  for (const [at, column] of columns.entries()) {
    const finding = findings[at]?.action === 'use' ? judge(column) : undefined;
    if (finding?.action !== 'use' || finding.column === undefined) continue;
    Object.assign(column, { source: 'values', isSettled: true });
    take(taken, column, finding.column);
    facts = toFacts(taken, purpose, cutoff);
  }
  const hasChanged = columns.some(({ source }) => source === 'values');
  for (const [at, column] of columns.entries()) {
    const finding = hasChanged ? judge(column) : findings[at];
    if (finding?.action === 'remark') column.remark = toRemark(column, finding);
    else if (finding !== undefined) column.question = toQuestion(column, finding, taken, facts);
  }
  for (const [name, column] of taken) {
    const words = readCodes(name, column.values, facts.dependentCount > 0);
    if (words.size === 0) continue;
    Object.assign(
      column,
      replaceValues(column, (text) => words.get(text)),
    );
    const readings = [...words].map(([code, word]) => `${code} as ${word}`);
    if (toBase(name) === 'status')
      column.remark = `The column "${column.header}" is read with ${readings.join(', ')}.`;
  }
  return columns;
}

/** Returns a column with the ZIP codes at the end of the street addresses, for a table that has no other place. */
export function findZipCodes(columns: readonly ReadColumn[]): ReadColumn | undefined {
  const address = columns.find(({ name }) => name === 'address');
  const read = (text: string) => /\b[a-z]{2,},? (\d{5})(?:-\d{4})?(?:,? USA?)?$/i.exec(text)?.[1];
  if (columns.some(({ name }) => name === 'zipCode' || name === 'county') || !address?.values.some(read))
    return undefined;
  return { ...address, ...replaceValues(address, read), name: 'zipCode' };
}

function readHeader(column: WrittenColumn, purpose: Purpose): ReadColumn {
  const { wording, isCorrected } = column;
  const source = isCorrected ? 'correction' : column.layoutOrder === undefined ? 'header' : 'layout';
  const named = (source === 'header' ? toColumn : readMeaning)(wording);
  const name = named !== undefined && isNeeded(named, purpose) ? named : undefined;
  // A census has no use for a plan or a note, but either may say that someone waives or has left.
  const isUnneeded =
    name === undefined && named !== undefined && (isNeeded(named, 'ichra') || isNeeded(named, 'small-group'));
  const isEnrollment = purpose === 'ichra' && isUnneeded;
  return {
    ...column,
    name: wording === ignore ? undefined : name,
    source,
    isSettled: source !== 'header' || name !== undefined || isEnrollment || named === 'exempt',
    isUnneeded,
  };
}

function checkHeader(
  column: ReadColumn,
  columns: readonly ReadColumn[],
  purpose: Purpose,
  cutoff: string,
): void {
  const nextPlans = findNextPlans(column, columns, cutoff);
  if (isMisnamed(column, columns, cutoff)) Object.assign(column, { name: undefined, isSettled: false });
  column.remark = nextPlans ?? findQuoteYear(column, columns, cutoff);
  if (column.remark !== undefined) column.name = undefined;
  // Beside each person's own first and last name, this may be the employee's.
  if (column.name === 'name' && columns.some(({ name }) => name === 'lastName')) column.isSettled = false;
  const text = findDoubt(column, columns, purpose, cutoff);
  if (text !== undefined)
    Object.assign(column, { name: undefined, question: { text, suggestion: undefined } });
}

/** A plain `ID` may only count rows, and mail may go elsewhere than home. */
const isWeakHeader = isOneOf('id, [employee] mailing*');

const weak = 2;

/** Of two columns with one meaning, the lower rank gets it. */
function rank({ name, header, values, isCorrected, layoutOrder }: ReadColumn): number {
  if (isCorrected) return 0;
  if (values.length === 0) return 3;
  if (layoutOrder !== undefined) return 1 - 1 / (layoutOrder + 2);
  // `Plan` may be a name.
  return (name === 'plan' ? !values.some(findHiosId) : isWeakHeader(header)) ? weak : 1;
}

/** Assigns a meaning to a column, unless another column already has it. */
function take(taken: Taken, column: ReadColumn, name: string): void {
  const first = taken.get(name);
  const reads = findReads(name);
  // Two columns named `Election` are for two benefits.
  const isDuplicate =
    (name === 'coverage' || name === 'waived') &&
    [first, column].every(
      (each) => each?.source === 'header' && toPlain(each.wording) === toPlain(column.wording),
    );
  let free = name;
  for (let count = 2; reads === 'each' && !isDuplicate && taken.has(free); count++) free = `${name}#${count}`;
  const isWeaker = first !== undefined && rank(column) === weak && rank(first) < weak;
  column.name = taken.has(free) ? undefined : free;
  if (first === undefined || column.name !== undefined) {
    taken.set(free, column);
    return;
  }
  if (column.source === 'layout') return;
  if (reads === 'first' || (isWeaker && name === 'plan')) column.isSettled = false;
  else if (!isWeaker && contradicts(column, first)) {
    const text = `"${first.header}" and "${column.header}" mean the same: ${toLabel(name)}. Ignore one, or say what else it means.`;
    column.question = { text, suggestion: undefined };
  }
}

function contradicts(column: ReadColumn, first: ReadColumn): boolean {
  if (first.isCorrected && !column.isCorrected) return false;
  return column.texts.some((text, at) => text !== '' && text !== first.texts[at]);
}

function toFacts(taken: ReadonlyMap<string, ReadColumn>, purpose: Purpose, cutoff: string): TableFacts {
  const read = (name: string) => taken.get(name)?.texts;
  const first = read('firstName');
  const areDependents = read('relationship')?.map((text) => text !== '' && readRelationship(text) !== 'self');
  const beside = [...taken].flatMap(([name, { texts }]) => {
    const person = toPerson(name);
    const isBirth = toBase(name) === (taken.has(`${person}.birth`) ? 'birth' : 'age');
    return isBirth && person !== '' && !(person === 'dependent' && areDependents) ? texts : [];
  });
  return {
    purpose,
    cutoff,
    has: (name) => taken.has(name),
    hasTiers: [...taken].some(([name, { values }]) => name.startsWith('coverage') && values.some(isTier)),
    dependentCount: [...(areDependents ?? []), ...beside].filter(Boolean).length,
    areDependents,
    keys: read('familyId') ?? read('ssn') ?? read('id') ?? [],
    names: read('lastName')?.map((last, at) => `${first?.[at] ?? ''} ${last}`.trim()) ?? read('name') ?? [],
  };
}

const toRemark = ({ header }: ReadColumn, { holds, advice = 'If so, say what it means.' }: Finding): string =>
  `The column "${header}" is not used, but may hold ${holds}. ${advice}`;

function toQuestion(
  { header }: ReadColumn,
  { holds, column, advice }: Finding,
  taken: ReadonlyMap<string, ReadColumn>,
  { purpose, cutoff }: TableFacts,
): ReviewedColumn['question'] {
  const doubt = purpose === 'book' && holds === 'ages' ? doubtYear(header, cutoff) : undefined;
  if (doubt !== undefined) return { text: doubt, suggestion: undefined };
  const text = `The column "${header}" is not understood. It seems to hold ${holds}, which could change the result.`;
  // A meaning that is taken is not suggested, because it would replace the column that has it.
  const isFree =
    column !== undefined && isNeeded(column, purpose) && (!taken.has(column) || findReads(column) === 'each');
  return {
    text: advice === undefined ? text : `${text} ${advice}`,
    suggestion: isFree ? toLabel(column) : undefined,
  };
}
