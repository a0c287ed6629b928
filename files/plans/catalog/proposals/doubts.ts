/** Asks about columns whose cells are all readable, but may not mean what they seem to. */
import { textOf } from '../../../sheets/row.ts';
import { readCell } from '../cells.ts';
import { parseCustomHeader } from '../columns.ts';
import type { CorrectedSheet, Source } from '../corrected-sheet.ts';
import { readFlag, readQuantity } from '../custom-cells.ts';
import type { Question } from '../review-types.ts';
import type { SheetColumn } from '../sheet.ts';
import { changeTargets, findAnswered, listHeaders, replaceValues } from './answers.ts';
import { listNames, quote } from './phrasing.ts';
import { measure, most } from './values.ts';
import { priceWords } from './vocabulary.ts';
import { hasAny, toWords, type Words } from './words.ts';

/** Databases write 9999999.99 for "unlimited" or "does not apply." */
export function askAboutNines(corrected: CorrectedSheet, { column, target, take }: Source): Question[] {
  const kind = corrected.columns.get(target.name)?.kind;
  if (kind !== 'amount' && kind !== 'price' && kind !== 'number') return [];
  const nines = kind === 'price' ? /^9{3,}(?:\.9+)?$/ : /^9{4,}(?:\.9+)?$/;
  const isAnswered = findAnswered(corrected, column);
  const texts = [...column.values]
    .filter(([text]) => text.includes('999') && !isAnswered(text))
    .map(([, { cell }]) => take(cell))
    .filter((cell) => nines.test(String(readCell(cell, readQuantity, corrected.notation).value)))
    .map(textOf);
  const open = [...new Set(texts)].filter((text) => !isAnswered(text));
  if (open[0] === undefined) return [];
  const { header } = column;
  return [
    {
      text: `Is ${quote(open[0])} in ${quote(header)} a real amount? All nines often mean "unlimited" or "does not apply."`,
      headers: [header],
      answers: [
        replaceValues('No, read it as a blank', header, open, () => ''),
        ...(kind === 'price'
          ? [replaceValues('No, it is not covered', header, open, () => 'Not covered')]
          : []),
        replaceValues('Yes, keep the number', header, open, (text) => text),
      ],
      // The question is optional for plain numbers, since Planbase calculates nothing from a company's custom fields.
      isOptional: kind === 'number',
    },
  ];
}

/** Whether a column says if the deductible applies, as `PCP_DED_IND` and `Deductible waived for` do. */
function hasDeductibleTerms(column: SheetColumn, words: Words): boolean {
  const term =
    /^(?:(?:after|before|no|(?:not )?subject to) ded\w*|ded\w* (?:applies|waived|does not apply))$/i;
  if (measure(column, (text) => term.test(text)) >= most) return true;
  if (hasAny(words, 'after-deductible no-deductible')) return true;
  // Words such as "embedded" describe the deductible itself, not whether it applies to a price.
  if (!words.includes('deductible') || hasAny(words, 'embedded aggregate high combined carryover oop'))
    return false;
  const isFlag = (text: string) =>
    readFlag(text) !== undefined || /^(?:applies|waived|after|before|x)$/i.test(text);
  return hasAny(words, 'apply applies subject waived exempt') || measure(column, isFlag) >= most;
}

const generalWords = new Set(priceWords.split(' '));

/** Whether a header names another part of a price, as `Inpatient copay per day` does beside `Inpatient coinsurance`. */
function namesOtherPart(words: Words, ofPrice: Words): boolean {
  const service = ofPrice.filter((word) => !generalWords.has(word));
  const hasParts = (own: string, other: string) => words.includes(own) && ofPrice.includes(other);
  return (
    (hasParts('copay', 'coinsurance') || hasParts('coinsurance', 'copay')) &&
    words.includes('out') === ofPrice.includes('out') &&
    service.length > 0 &&
    service.every((word) => words.includes(word))
  );
}

/** Asks about columns that seem to hold part of a price, but would become custom fields, which affect no price. */
export function askAboutSideColumns(corrected: CorrectedSheet, chosen: ReadonlySet<string>): Question[] {
  const prices = corrected.listPrices().map(({ column }) => toWords(column.title));
  if (prices.length === 0) return [];
  const open = corrected.sources.filter(({ column, target }) => {
    if (chosen.has(column.header) || column.values.size === 0 || !parseCustomHeader(target.name))
      return false;
    const words = toWords(column.title);
    return hasDeductibleTerms(column, words) || prices.some((ofPrice) => namesOtherPart(words, ofPrice));
  });
  if (open.length === 0) return [];
  const headers = listHeaders(open);
  const text =
    `${listNames(headers)} may hold part of a price, such as whether the deductible applies. Your own fields change no price, ` +
    'so a price of 0 would show as "No charge". To avoid that, write each price in one cell, such as "$0 after deductible".';
  const corrections = changeTargets(corrected, open, () => ({}));
  return [{ text, headers, answers: [{ label: 'Import the prices without that part', corrections }] }];
}
