/** Asks which columns tell one plan from another. */

import { count } from '../../../../src/lib/count.ts';
import { groupBy } from '../../../../src/lib/group-by.ts';
import { findHiosState } from '../../../../src/plan/selection.ts';
import { american } from '../../../sheets/notation.ts';
import { textOf } from '../../../sheets/row.ts';
import type { CorrectedSheet, Source } from '../corrected-sheet.ts';
import { writeMeaning } from '../meanings.ts';
import { readCatalogPrice } from '../prices.ts';
import type { Answer, Question } from '../review-types.ts';
import type { SheetColumn, SheetRow } from '../sheet.ts';
import { listHeaders, listTargets } from './answers.ts';
import { matchCost, matchFields } from './match-header.ts';
import { listNames, quote } from './phrasing.ts';
import { listTexts } from './values.ts';
import { hasAny, toWords } from './words.ts';

type Groups = readonly (readonly SheetRow[])[];

const maxAnswers = 3;
const maxAddedColumns = 3;
/** Limits the candidates for a key, since each one takes a pass over the rows. */
const maxTriedColumns = 20;

const secondIds = 'With a longer key, plans that are already stored would get second IDs.';

/** Groups the rows that have a key by the plan that they are about. */
export function groupByKey(corrected: CorrectedSheet): Map<string, SheetRow[]> {
  const groups = groupBy(corrected.sheet.rows, (row) => {
    const key = textOf(corrected.cell(row, 'plan'));
    return key && `${key}:${corrected.read(row, 'planYear').value ?? corrected.readDefault('planYear')}`;
  });
  groups.delete('');
  return groups;
}

export function askAboutKey(corrected: CorrectedSheet, chosen: ReadonlySet<string>): Question[] {
  if (corrected.listSources('objectId').length > 0) return [];
  const keys = corrected.listSources('plan');
  if (keys.length === 0) {
    const years = groupBy(corrected.sheet.rows, (row) => corrected.read(row, 'planYear').value);
    const text =
      'Which column identifies a plan? Its values become part of the IDs, so they should never change.';
    return [{ headers: [], ...offerKeys(corrected, [...years.values()], text) }];
  }
  const used = [...new Set(corrected.sources.map(({ column }) => column))];
  const listDiffering = (rows: readonly SheetRow[]) =>
    used.filter((column) => divide([rows], column).length > 1);
  const repeated = [...groupByKey(corrected).values()].filter(
    (rows) => rows.length > 1 && listDiffering(rows).length > 0,
  );
  const [example = []] = repeated;
  const headers = listHeaders(keys);
  const isOptional = headers.every((header) => chosen.has(header));
  if (example[0] === undefined) return isOptional ? [] : askAboutPartialKey(corrected, keys);
  const text =
    `${count(repeated.flat().length, 'row')} repeat a key in ${listNames(headers)}, and would be refused. ` +
    `Those with ${quote(textOf(corrected.cell(example[0], 'plan')))} differ in ${listNames(listDiffering(example).map(({ header }) => header))}. ` +
    `If they are different plans, add a column to the key. If they repeat one plan, ignore the columns that differ. ${secondIds}`;
  const keep = {
    label: 'Keep the key, and leave out those rows',
    corrections: headers.map((header) => toKey(corrected, header)),
  };
  const offer = offerKeys(corrected, repeated, text);
  return [
    { text: offer.text, headers, answers: [...offer.answers, ...(isOptional ? [] : [keep])], isOptional },
  ];
}

/**
 * Asks whether the key needs more columns, although it is unique in this sheet. A later sheet may use the same key for
 * another plan. For example, Medicare's `Plan ID` is unique only within a contract.
 */
function askAboutPartialKey(corrected: CorrectedSheet, keys: readonly Source[]): Question[] {
  const texts = keys.flatMap(({ column }) => listTexts(column));
  // A federal (HIOS) plan ID is unique nationwide, so it needs no further column.
  if (texts.every(findHiosState)) return [];
  const headers = listHeaders(keys);
  // Short numbers usually start over for each contract or insurer.
  const isCounter = texts.every((text) => /^\d{1,3}$/.test(text));
  const withCodes = corrected.sources.filter(({ column }) => {
    if (headers.includes(column.header)) return false;
    const words = toWords(column.title);
    const namesKey = matchFields(words).some(({ name }) => name === 'plan');
    return namesKey || (isCounter && hasAny(words, 'id code number') && !hasAny(words, 'zip county phone'));
  });
  const codes = listStableColumns(corrected, withCodes);
  const issuers = listStableColumns(corrected, isCounter ? corrected.listSources('issuer') : []);
  const parts = (codes.length > 0 ? codes : issuers).slice(0, maxAddedColumns);
  if (parts.length === 0) return [];
  const choices = [...parts.map((column) => [column]), ...(parts.length > 1 ? [parts] : []), []];
  const text =
    `The key is ${listNames(headers)}, but the sheet also has ${listNames(parts.map(({ header }) => header))}. ` +
    `If another plan can have the same key in a later file, it would replace this one. ${secondIds}`;
  return [{ text, headers, answers: choices.map((added) => toKeyAnswer(corrected, added)) }];
}

/**
 * Offers keys that tell the rows of each group apart. Offers none if the rows seem to be one plan's values in and out
 * of network, because a longer key would turn them into two plans.
 */
function offerKeys(
  corrected: CorrectedSheet,
  groups: Groups,
  text: string,
): Pick<Question, 'text' | 'answers'> {
  const isOutside = (value: string) =>
    /^(?:out[- ]of[- ]net(?:work)?|non[- ]?(?:network|par\w*)|oon|out)(?: \d)?$/i.test(value);
  const network = corrected.sheet.columns.find(
    (column) => [...column.values.keys()].some(isOutside) && divide(groups, column).length > groups.length,
  );
  if (network === undefined) return { text, answers: suggestKeys(corrected, groups) };
  return {
    text: `${text} ${quote(network.header)} suggests that a plan has a row for each network. If so, keep one row for each plan, and put its out-of-network values in columns of their own.`,
    answers: [],
  };
}

const divide = (groups: Groups, { at }: SheetColumn): Groups =>
  groups.flatMap((rows) => [...groupBy(rows, ({ cells }) => textOf(cells[at])).values()]);

/** Returns the correction that adds a column to the key, and keeps the column's other targets. */
function toKey(corrected: CorrectedSheet, header: string) {
  const others = listTargets(corrected, header).filter(({ name }) => name !== 'plan');
  return { header, meaning: writeMeaning([{ name: 'plan' }, ...others]) };
}

function toKeyAnswer(corrected: CorrectedSheet, added: readonly SheetColumn[]): Answer {
  const headers = [
    ...listHeaders(corrected.listSources('plan')),
    ...added.map(({ header }) => header),
  ].sort();
  return {
    label: `${added.length > 0 ? 'Use' : 'Keep'} ${listNames(headers)} as the key`,
    corrections: headers.map((header) => toKey(corrected, header)),
  };
}

/**
 * Whether a text column has prices, such as `20% up to $50`, `10/30/60`, or `412.50`. A plan's name may mention a
 * price, so it counts as one only if it begins with `$`.
 */
function hasPrices({ column, target }: Source): boolean {
  const texts = listTexts(column);
  if (target.name === 'planName' || target.name === 'validFrom')
    return texts.some((text) => text.startsWith('$'));
  const words = toWords(column.title);
  if (matchCost(words) !== undefined || hasAny(words, 'deductible oop copay coinsurance premium price'))
    return true;
  return texts.some(
    (text) =>
      /[$%]|^[\d,]+\.\d\d$|^\d+(?:\/\d+)+$/.test(text) ||
      (/\D/.test(text) && readCatalogPrice(text, american)),
  );
}

/** Returns the columns that could be a part of the key. Prices and other numbers would change. */
function listStableColumns({ columns, sheet }: CorrectedSheet, sources: readonly Source[]): SheetColumn[] {
  const stable = sources
    .filter(
      ({ target }) =>
        target.half === undefined &&
        (columns.get(target.name)?.kind === 'text' || target.name === 'validFrom'),
    )
    .filter(({ column }) => sheet.rows.every(({ cells }) => textOf(cells[column.at]) !== ''))
    .filter((source) => !hasPrices(source));
  return [...new Set(stable.map(({ column }) => column))];
}

function suggestKeys(corrected: CorrectedSheet, groups: Groups): Answer[] {
  const tried = listStableColumns(corrected, corrected.sources).slice(0, maxTriedColumns);
  const single = tried.filter((column) => areSingle(divide(groups, column))).map((column) => [column]);
  const choices = single.length > 0 ? single.slice(0, maxAnswers) : combine(groups, tried);
  return choices.map((added) => toKeyAnswer(corrected, added));
}

const areSingle = (groups: Groups): boolean => groups.every(({ length }) => length === 1);

/** Greedily adds the column that tells the most rows apart, until all are distinct. Returns that key, or none. */
function combine(
  groups: Groups,
  columns: readonly SheetColumn[],
  added: readonly SheetColumn[] = [],
): (readonly SheetColumn[])[] {
  const divisions = columns.map((column) => ({ column, groups: divide(groups, column) }));
  const [best] = divisions.sort((a, b) => b.groups.length - a.groups.length);
  if (best === undefined) return [];
  const all = [...added, best.column];
  if (areSingle(best.groups)) return [all];
  return all.length < maxAddedColumns ? combine(best.groups, columns, all) : [];
}
