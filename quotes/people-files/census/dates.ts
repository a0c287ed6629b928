/** Dates as HR systems write them, and ages from dates of birth. */
import { readDay } from '../../../files/sheets/cells.ts';
import { type Notation, NotationFinder } from '../../../files/sheets/notation.ts';

/** Spreadsheets count days from here. */
const serialEpochMs = Date.UTC(1899, 11, 30);
const dayMs = 86_400_000;

/** Writes `3.15.85`, `3-15-85` and `03151985` with slashes, and `19850315` with hyphens. */
const addSeparators = (text: string): string =>
  text
    .replace(/^(\d\d?)[.-](\d\d?)[.-](\d\d|\d{4})\b/, '$1/$2/$3')
    .replace(/^((?:19|20)\d\d)\.?([01]\d)\.?(\d\d)$/, '$1-$2-$3')
    .replace(/^([01]?\d)(\d\d)((?:19|20)\d\d)$/, '$1/$2/$3');

/** Returns each day that a text can mean: none if it is no date, and two if the file does not show which. */
export type DayReader = (text: string, latest: string) => readonly string[];

/**
 * The reader puts a two-digit year into the last century if it would otherwise be after `latest`.
 *
 * @param texts all dates in the file, which show how it writes them
 * @param header may say that the day comes first
 */
export function createDayReader(texts: readonly string[], header: string): DayReader {
  const orders = findOrders(texts, header);
  // Next to 122585, 31585 is March 15, 1985, and not a spreadsheet's number for a day in 1986.
  const hasSerials = !texts.some((text) => /^\d{6}$/.test(text));
  return (text, latest) => {
    if (/^\d{5}(?:[.,]\d+)?$/.test(text)) {
      const day = new Date(serialEpochMs + Number.parseInt(text, 10) * dayMs).toISOString().slice(0, 10);
      return hasSerials ? [day] : [];
    }
    const written = addSeparators(text);
    return orders.flatMap((order) => {
      const day = readDay(written, { thousands: undefined, order });
      if (day === undefined) return [];
      // `readDay` puts a two-digit year into this century.
      return day > latest && !/\d{4}/.test(written) ? `19${day.slice(2)}` : day;
    });
  };
}

/** Returns undefined for a text that is no date, or one of two with different ages. Someone born later is below 0. */
export function readAge(readDays: DayReader, text: string, day: string): number | undefined {
  const [age, ...others] = readDays(text, day).map((born) => findAge(born, day));
  return others.every((other) => other === age) ? age : undefined;
}

/** Without proof, slashes put the month first, as in the USA. Dots may be European. */
function findOrders(texts: readonly string[], header: string): readonly Notation['order'][] {
  const both = ['month first', 'day first'] as const;
  const written = texts.map(addSeparators);
  const finder = new NotationFinder();
  for (const text of written) finder.add(text);
  const { order } = finder.find();
  if (order === undefined) return both;
  if (written.some((text) => /^(?:\d\d?\/)?(?:1[3-9]|[23]\d)\//.test(text))) return [order];
  if (/dd\W?mm/i.test(header)) return ['day first'];
  return texts.some((text) => /^\d\d?\.\d\d?\./.test(text)) ? both : [order];
}

export const findAge = (born: string, day: string): number =>
  Number(day.slice(0, 4)) - Number(born.slice(0, 4)) - (day.slice(5) < born.slice(5) ? 1 : 0);

/** Splits a household's dates of birth, but not `March 5, 1985` or `31121,0`. */
export const splitDates = (text: string): string[] =>
  text.split(/\s*(?:[;|&\n]|\band\b|,(?!\s*\d{4}(?![\d/.-]))(?!\d+$))\s*/).filter(Boolean);

/** Splits `34, 8, 5`. Returns nothing for a date, and for `34.8` and `34,0`, which a spreadsheet may have made of a list or a number. */
export function splitAges(text: string): string[] {
  if (/^\d+(?:\.0+|,00)$/.test(text)) return [text];
  if (/^\d+,0$|\./.test(text) || readDay(text) !== undefined) return [];
  return text.split(/(?:[\s,;/|&+]|\band\b)+/).filter(Boolean);
}
