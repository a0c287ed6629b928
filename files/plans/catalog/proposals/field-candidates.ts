/** Finds the columns that identify and describe a plan. */

import { findColumn, readPlanYear } from '../columns.ts';
import { customTypes } from '../custom-cells.ts';
import type { CatalogSheet } from '../sheet.ts';
import type { Candidate, WordedColumn } from './candidate.ts';
import { type Match, matchFields } from './match-header.ts';
import { isWording, listTexts, measure, measureReadable, most, nearlyAll } from './values.ts';
import { hasAny } from './words.ts';

/** Values that show what a column is, even under a header such as `coverage` or `tier`. */
const distinctiveValues = {
  planType:
    /^(?:(?:local|regional|dental|vision) )?(?:(?:d?[hpe][mp]o|pos|q?hdhp|cdhp|hsa|p?ffs|indemnity)[-/ ]{0,3}){1,3}$/i,
  metalLevel: /^(?:(?:expanded )?bronze|silver|gold|platinum|catastrophic)$/i,
};
const marketValues = /individual|group|shop|small|large|medicare|medicaid|student/i;
/** A header with one of these is about another plan, or about something other than a plan. */
const otherSubjects =
  'prior previous old last next renewal mapped parent group employer client account broker network drug formulary zip county area row file form filing billing member individual';

/** The rank penalty for weaker evidence. It exceeds the number of phrases in any entry of `vocabulary.ts`. */
const weaker = 20;

export function listFieldCandidates(column: WordedColumn, sheet: CatalogSheet): Candidate[] {
  const byHeader = matchFields(column.words).filter(({ name }) => fits(name, column, sheet));
  return [...matchValues(column, byHeader), ...byHeader, ...matchUnusualKey(column, sheet)].map(
    ({ name, rank }) => {
      const isRepeated =
        (name === 'plan' || name === 'planName') && column.values.size <= sheet.rows.length / 2;
      return { column, targets: [{ name }], rank: isRepeated ? rank + weaker : rank };
    },
  );
}

function matchValues(column: WordedColumn, byHeader: readonly Match[]): Match[] {
  if (hasAny(column.words, 'prior previous old last next renewal name')) return [];
  const isHinted = hasAny(
    column.words,
    'type network coverage product design kind category metal level tier',
  );
  return Object.entries(distinctiveValues).flatMap(([name, pattern]) => {
    if (measure(column, (text) => pattern.test(text)) < (isHinted ? most : nearlyAll)) return [];
    if (byHeader.some((each) => each.name === name)) return { name, rank: -2 };
    return { name, rank: isHinted ? -1 : weaker };
  });
}

/** Finds a key such as `Catalog ID` or `Carrier plan code`, if no two rows share it. */
function matchUnusualKey({ words, values }: WordedColumn, { rows }: CatalogSheet): Match[] {
  const namesKey = words.length > 1 && hasAny(words, 'id code key number ref');
  const isOfPlan = hasAny(words, 'plan product hios catalog item quote') && !hasAny(words, otherSubjects);
  return namesKey && isOfPlan && values.size === rows.length ? [{ name: 'plan', rank: weaker - 1 }] : [];
}

function fits(name: string, column: WordedColumn, { notation }: CatalogSheet): boolean {
  const texts = listTexts(column);
  const isMostly = (test: (text: string) => boolean) => measure(column, test) >= most;
  if (name === 'plan') return isMostly((text) => !/^(?:yes|no|y|n)$/i.test(text));
  if (name === 'planName')
    return isMostly((text) => /\p{L}/u.test(text) && !/^(?:medical|dental|vision)$/i.test(text));
  if (texts.length === 0) return name !== 'planYear';
  if (name === 'issuer' || name === 'planType' || name === 'metalLevel') return isMostly(isWording);
  if (name === 'market') return isMostly((text) => marketValues.test(text));
  if (name === 'attribute hsaEligible')
    return measureReadable(column, customTypes['yes/no'], notation) >= most;
  // A plan has only one state, so a column with lists of states cannot fill `state`.
  if (name === 'state' && texts.some((text) => /[;,/|]/.test(text))) return false;
  if (name === 'planYear') return isMostly((text) => /^(?:19|20)/.test(String(readPlanYear(text, notation))));
  const read = findColumn(name)?.read;
  return read !== undefined && measureReadable(column, read, notation) >= most;
}
