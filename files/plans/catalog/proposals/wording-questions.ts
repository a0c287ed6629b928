/** Asks about prices whose wording leaves something open. The answers replace those cells. */
import { textOf } from '../../../sheets/row.ts';
import { isFault, readCell, splitPair } from '../cells.ts';
import type { CorrectedSheet, Source } from '../corrected-sheet.ts';
import { readCatalogPrice } from '../prices.ts';
import type { Question } from '../review-types.ts';
import { findAnswered, maxCorrectedValues, replaceValues } from './answers.ts';
import { listNames, quote } from './phrasing.ts';
import { isAmbiguousAbbreviation } from './values.ts';

export const askAboutWording = (corrected: CorrectedSheet, source: Source): Question[] => [
  ...askAboutLastWords(corrected, source),
  ...askAboutSinglePrices(corrected, source),
  ...askAboutAbbreviation(source),
];

/** In `$30/$60 after deductible`, the last words may be meant for both prices. */
function askAboutLastWords(corrected: CorrectedSheet, { column, target }: Source): Question[] {
  if (target.half !== 0) return [];
  const { header } = column;
  const isAnswered = findAnswered(corrected, column);
  const open = [...column.values.keys()]
    .flatMap((value) => {
      const [first = '', second = '', third] = splitPair(value);
      const { per, deductibleApplies } = readCatalogPrice(second, corrected.notation) ?? {};
      const hasTerms = per !== undefined || (deductibleApplies !== undefined && target.term === undefined);
      if (!hasTerms || third !== undefined || isAnswered(value)) return [];
      const amount = /^(?:\$?[\d.,]*\d(?: ?%)?|no charge)(?: co-?(?:pay|ins)\w*)?/i;
      if (!amount.test(second) || amount.exec(first)?.[0] !== first) return [];
      return { value, forBoth: `${first}${second.replace(amount, '')} / ${second}` };
    })
    .slice(0, maxCorrectedValues);
  if (open[0] === undefined) return [];
  const answers = [
    {
      label: 'For both prices',
      corrections: open.map(({ value, forBoth }) => ({ header, value, meaning: forBoth })),
    },
    {
      label: 'Only for the second',
      corrections: open.map(({ value }) => ({ header, value, meaning: value })),
    },
  ];
  const text = `${quote(header)} has pairs such as ${quote(open[0].value)}. Do the last words hold for both prices?`;
  return [{ text, headers: [header], answers }];
}

/**
 * Asks about a single price in a column of pairs, such as `PCP / Specialist`. It is usually meant for both services.
 */
function askAboutSinglePrices(corrected: CorrectedSheet, { column, target }: Source): Question[] {
  if (target.half !== 1 || !target.name.startsWith('benefit ')) return [];
  const { header } = column;
  const isAnswered = findAnswered(corrected, column);
  const open = [...column.values]
    .filter(
      ([text, { cell }]) =>
        !isAnswered(text) && readCell(cell, readCatalogPrice, corrected.notation).kind === 'value',
    )
    .map(([text]) => text)
    .slice(0, maxCorrectedValues);
  if (open[0] === undefined) return [];
  const answers = [
    replaceValues('For both services', header, open, (value) => `${value} / ${value}`),
    replaceValues('Only for the first', header, open, (value) => value),
  ];
  const text = `${quote(header)} is split in two. Does a single price, such as ${quote(open[0])}, hold for both services?`;
  return [{ text, headers: [header], answers }];
}

function askAboutAbbreviation({ column: { header, values }, take }: Source): Question[] {
  const value = [...values.values()].map(({ cell }) => textOf(take(cell))).find(isAmbiguousAbbreviation);
  if (value === undefined) return [];
  const answers = ['Not covered', 'No charge'].map((meaning) =>
    replaceValues(meaning, header, [value], () => meaning),
  );
  return [{ text: `What does ${quote(value)} mean in ${quote(header)}?`, headers: [header], answers }];
}

/**
 * Asks about dollar amounts in a column whose percentages are the plan's share. There, `$30` may be the member's copay,
 * or all that the plan pays.
 */
export function askAboutDollars(corrected: CorrectedSheet, sources: readonly Source[]): Question[] {
  const asCopays = sources
    .filter(({ target }) => target.share === 'plan pays')
    .flatMap(({ column, take, convert }) => {
      const isAnswered = findAnswered(corrected, column);
      return [...column.values]
        .filter(([text, { cell }]) => !isAnswered(text) && isFault(convert(cell)))
        .map(([, { cell }]) => textOf(take(cell)))
        .filter(
          (value) =>
            /^[^%]*\$[^%]*$/.test(value) && !isAnswered(value) && readCatalogPrice(value, corrected.notation),
        )
        .map((value) => ({ header: column.header, value, meaning: value.replace(/[\d.,]*\d/, '$& copay') }));
    });
  const open = [...new Map(asCopays.map((each) => [JSON.stringify(each), each])).values()].slice(
    0,
    maxCorrectedValues,
  );
  if (open[0] === undefined) return [];
  const headers = [...new Set(open.map(({ header }) => header))];
  const answers = [
    { label: 'Yes, the member pays them', corrections: open },
    {
      label: 'No, report them as unreadable',
      corrections: open.map((each) => ({ ...each, meaning: each.value })),
    },
  ];
  return [
    {
      text: `Are amounts such as ${quote(open[0].value)} in ${listNames(headers)} copays?`,
      headers,
      answers,
    },
  ];
}
