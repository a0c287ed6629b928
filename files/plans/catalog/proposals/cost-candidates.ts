/** Finds the columns with deductibles, out-of-pocket maximums, and prices, which may have two in a cell. */

import { toServiceCode } from '../../../../src/plan/care/service-codes.ts';
import { readYesNo } from '../../../sheets/cells.ts';
import { american, type Notation } from '../../../sheets/notation.ts';
import { type Cell, textOf } from '../../../sheets/row.ts';
import { isUncoveredHalf } from '../cell-parts.ts';
import { findCellNotation, isEmpty, splitPair, takeHalf } from '../cells.ts';
import { findColumn } from '../columns.ts';
import { readQuantity } from '../custom-cells.ts';
import type { Target } from '../meanings.ts';
import { readBareNumber } from '../prices.ts';
import type { Candidate, WordedColumn } from './candidate.ts';
import { type Match, matchCost, type Rule } from './match-header.ts';
import { isAmbiguousAbbreviation, isReadable, listTexts, measure, most } from './values.ts';
import { hasAny, toWords, type Words } from './words.ts';

/** Words that apply to every part of a header. In `OON PCP / Specialist`, both prices are out of network (`out`). */
const sharedWords = ['out', 'family', 'drug', 'child'];

const isPrice = (name: string): boolean => findColumn(name)?.kind === 'price';
const without = (words: Words, ...unwanted: string[]): Words =>
  words.filter((word) => !unwanted.includes(word));

/** Returns the mapping that the header suggests, whether or not the cells can be read that way. */
export function findCostCandidate(column: WordedColumn, services: readonly Rule[]): Candidate | undefined {
  const pairShare = measure(column, (text) => splitPair(text).length === 2);
  const sides = pairShare > 0 ? findSides(column, services, pairShare >= most) : undefined;
  const matches = sides ?? findWhole(column, services);
  if (matches === undefined) return undefined;
  const targets = matches.map(
    ({ name }, at): Target => ({
      name,
      ...(sides && { half: at === 0 ? 0 : 1 }),
      ...(isPrice(name) && readQualifiers(column)),
    }),
  );
  // A column that fills one value ranks better than a column that fills several.
  return { column, targets, rank: Math.max(...matches.map(({ rank }) => rank)) + matches.length - 1 };
}

function matchAll(parts: readonly Words[], services: readonly Rule[]): Match[] | undefined {
  const matches = parts.flatMap((words) => matchCost(words, services) ?? []);
  return new Set(matches.map(({ name }) => name)).size === parts.length ? matches : undefined;
}

/** Reads a header that lists several values, such as `Lab, X-ray`. */
function matchList({ title, words }: WordedColumn, services: readonly Rule[]): Match[] | undefined {
  // The second part of `Mental health outpatient/inpatient` is no ordinary hospital stay.
  const shared = words.filter(
    (word) => sharedWords.includes(word) || (word === 'mental' && !words.includes('substance')),
  );
  // In `Inpatient mental health and substance use`, neither part is about outpatient care.
  if (words.includes('inpatient') && hasAny(words, 'mental substance') && !hasAny(words, 'outpatient office'))
    shared.push('inpatient');
  const parts = title.split(/[/,&]| and /i).map((part) => [...toWords(part), ...shared]);
  return parts.length > 1 ? matchAll(parts, services) : undefined;
}

function findWhole(column: WordedColumn, services: readonly Rule[]): Match[] | undefined {
  const { title, words } = column;
  // Also tries the long service names of the federal plan files, which companies copy into their own tables.
  const cmsWords = /^primary care visit to treat/.test(words.join(' '))
    ? without(words, 'treat', 'an', 'injury', 'illness')
    : toWords(title.includes('(') && !title.includes('(e.g.') ? '' : toServiceCode(title));
  const single = matchCost(words, services) ?? matchCost(cmsWords, services);
  if (single !== undefined) return [single];
  const several = matchList(column, services);
  return several?.every(({ name }) => isPrice(name)) ? several : undefined;
}

/**
 * Whether the first number of a pair is the larger. Individual/family and primary/specialist pairs ascend, so `80/20`
 * is something else, such as the plan's share and the member's.
 */
function isDescendingPair(text: string): boolean {
  const [first, second] = splitPair(text).map((half) => readQuantity(half, american));
  return first !== undefined && second !== undefined && !text.includes('%') && first > second;
}

/** Says what stands before and after the slash in a cell. */
function findSides(
  column: WordedColumn,
  services: readonly Rule[],
  hasMostlyPairs: boolean,
): Match[] | undefined {
  const { words } = column;
  const hasBoth = (one: string, other: string) => words.includes(one) && words.includes(other);
  const contrast = (one: string, other: string) => {
    const rest = without(words, one, other, 'person');
    const order =
      hasBoth(one, other) && words.indexOf(other) < words.indexOf(one) ? [other, one] : [one, other];
    return matchAll(
      order.map((word) => [...rest, word]),
      services,
    );
  };
  if (hasBoth('in', 'out') || listTexts(column).some((text) => /\/\s*out[- ]of[- ]network/i.test(text)))
    return contrast('in', 'out');
  if (hasBoth('individual', 'family') || hasBoth('person', 'family')) return contrast('individual', 'family');
  const listed = matchList(column, services);
  if (listed?.length === 2) return listed;
  if (hasBoth('medical', 'drug')) return contrast('medical', 'drug');
  if (hasBoth('primary', 'specialist')) return contrast('primary', 'specialist');
  if (!hasMostlyPairs || hasAny(words, 'individual person family primary specialist') || words.length === 0)
    return undefined;
  if (measure(column, isDescendingPair) >= most) return undefined;
  // By industry convention, an unlabeled pair is individual/family for a deductible or an out-of-pocket maximum, and
  // primary/specialist for a copay.
  if (hasAny(words, 'deductible oop')) return contrast('individual', 'family');
  return hasAny(words, 'copay office doctor') ? contrast('primary', 'specialist') : undefined;
}

function readQualifiers(column: WordedColumn): Pick<Target, 'share' | 'term'> {
  const { words } = column;
  const hasBareShares =
    hasAny(words, 'coinsurance percent') &&
    !hasAny(words, 'copay dollar') &&
    listTexts(column).some((text) => /^[\d.]*[1-9][^%]*$/.test(text));
  return {
    ...(hasBareShares && { share: 'coinsurance' }),
    ...(words.includes('plan-pays') && { share: 'plan pays' }),
    ...(words.includes('after-deductible') && { term: 'after deductible' }),
    ...(words.includes('no-deductible') && { term: 'no deductible' }),
  };
}

/** Whether a column under the name of a service has flags or counts, as `PCP: Y` and `Chiropractic visits: 20` do. */
function hasNoPrices(column: WordedColumn): boolean {
  const texts = listTexts(column);
  if (texts.every((text) => /^0$/.test(text))) return false;
  if (texts.every((text) => readYesNo(text) !== undefined))
    return (
      !hasAny(column.words, 'copay coinsurance percent plan-pays') &&
      (!column.words.includes('covered') || texts.includes('1'))
    );
  const mayCount = /visits/i.test(column.title) && !hasAny(column.words, 'copay coinsurance cost dollar');
  return mayCount && !texts.some((text) => /[$%]/.test(text));
}

export function fitsValues({ column, targets }: Omit<Candidate, 'rank'>, notation: Notation): boolean {
  if (listTexts(column).length === 0) return true;
  return targets.every(({ name, half }) => {
    const { kind, read = String } = findColumn(name) ?? {};
    if (kind === 'price' && hasNoPrices(column)) return false;
    // A column of only 0 and 1 is a flag: `IND` in `RX_DED_IND` can mean "indicator" as well as "individual."
    if (kind === 'amount' && column.values.has('1') && measure(column, (text) => /^[01]$/.test(text)) === 1)
      return false;
    const isUsable = (cell: Cell) =>
      isEmpty(cell) ||
      isUncoveredHalf(cell, { name, half }) ||
      isReadable(cell, read, notation) ||
      (kind === 'price' && isAmbiguousAbbreviation(textOf(cell))) ||
      // A bare fraction such as 0.2 becomes readable once the user has said what it means.
      (kind === 'price' && readBareNumber(textOf(cell), findCellNotation(cell, notation))?.rest === '');
    return (
      measure(column, (_, cell) => isUsable(half === undefined ? cell : takeHalf(cell, half, name))) >= most
    );
  });
}
