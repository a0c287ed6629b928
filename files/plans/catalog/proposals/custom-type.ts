import { hasTime } from '../../../sheets/cells.ts';
import { type CustomType, customTypes } from '../custom-cells.ts';
import type { CatalogSheet, SheetColumn } from '../sheet.ts';
import { listTexts, measure, measureReadable, nearlyAll } from './values.ts';
import { hasAny, toWords, type Words } from './words.ts';

const maxItemWords = 4;

/**
 * Proposes the type of a custom field. Text is the safe choice, because it keeps every cell.
 *
 * @param share the fraction of the filled cells that a type other than text must be able to read
 */
export function proposeType(
  column: SheetColumn,
  { notation, table }: CatalogSheet,
  share = nearlyAll,
): CustomType {
  const words = toWords(column.title);
  const texts = listTexts(column);
  const mayBeFlag = hasAny(words, 'is has flag eligible required active');
  const isYesOrNo = (text: string) =>
    customTypes['yes/no'](text, notation) !== undefined && (mayBeFlag || !/^[01tf]$/i.test(text));
  if (measure(column, isYesOrNo) >= share) return 'yes/no';
  // Eight digits may be a date, but also an account number.
  const mayBeDate = hasAny(words, 'date on effective start end') || !texts.some((text) => /^\d+$/.test(text));
  if (mayBeDate && measureReadable(column, customTypes.date, notation) >= share)
    return texts.some(isTimestamp) ? 'text' : 'date';
  // Only files with semicolons usually have decimal commas. Elsewhere, `1,2` lists two numbers.
  const hasCommaList = table.delimiter !== ';' && texts.some((text) => /^\d+,\d\d?$/.test(text));
  if (
    !hasCommaList &&
    !hasCodes(words, texts) &&
    measureReadable(column, customTypes.number, notation) >= share
  )
    return 'number';
  return hasLists(words, texts) ? 'list' : 'text';
}

/** As a text, an ISO timestamp keeps its time, and searches still compare it as an instant. */
const isTimestamp = (text: string): boolean =>
  /^\d{4}-\d\d-\d\d[T ]\d\d:[\d:.]+Z?$/i.test(text) && hasTime(text);

/** Whether the column has identifiers, such as ZIP codes, which could lose digits if they were stored as numbers. */
function hasCodes(words: Words, texts: readonly string[]): boolean {
  if (hasAny(words, 'id code zip fips phone fax ein tin npi naic sic bin')) return true;
  return words.at(-1) === 'number' || texts.some((text) => /^0\d|^\d{16}|^\d+e\d+$/i.test(text));
}

/** Whether the cells are lists separated by semicolons. Items must be short, because sentences have semicolons, too. */
function hasLists(words: Words, texts: readonly string[]): boolean {
  if (hasAny(words, 'note notes comment comments remarks description')) return false;
  const isShort = (item: string) => item.trim().split(/\s+/).length <= maxItemWords && !/[$%]/.test(item);
  return texts.some((text) => text.includes(';')) && texts.every((text) => text.split(';').every(isShort));
}
