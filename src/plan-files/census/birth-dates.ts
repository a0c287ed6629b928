/** Ages from dates of birth. */
import { readDay } from '../sheets/cells.ts';
import { type Notation, NotationFinder } from '../sheets/notation.ts';

/** Spreadsheets count days from here. */
const serialEpochMs = Date.UTC(1899, 11, 30);
const dayMs = 86_400_000;

/** Writes `3.15.85`, `3-15-85` and `03151985` with slashes, and `19850315` with hyphens. */
const addSeparators = (text: string): string =>
  text
    .replace(/^(\d\d?)[.-](\d\d?)[.-](\d\d|\d{4})\b/, '$1/$2/$3')
    .replace(/^((?:19|20)\d\d)\.?([01]\d)\.?(\d\d)$/, '$1-$2-$3')
    .replace(/^([01]?\d)(\d\d)((?:19|20)\d\d)$/, '$1/$2/$3');

/**
 * Returns a reader of ages on `day`. It returns undefined for a text that is no date, or one of two with different ages.
 * The age of someone born later is negative.
 *
 * @param texts all dates of birth in the file, which show how it writes them
 * @param header may say that the day comes first
 */
export function createAgeReader(day: string, texts: readonly string[], header: string) {
  const orders = findOrders(texts, header);
  // Next to 122585, 31585 is March 15, 1985, and not a spreadsheet's number for a day in 1986.
  const hasSerials = !texts.some((text) => /^\d{6}$/.test(text));
  return (text: string): number | undefined => {
    if (/^\d{5}(?:[.,]\d+)?$/.test(text)) {
      const born = new Date(serialEpochMs + Number.parseInt(text, 10) * dayMs).toISOString().slice(0, 10);
      return hasSerials ? findAge(born, day) : undefined;
    }
    const written = addSeparators(text);
    const [age, ...others] = orders.map((order) => {
      const born = readDay(written, { thousands: undefined, order });
      if (born === undefined) return undefined;
      // `readDay` puts a two-digit year into this century.
      return findAge(born > day && !/\d{4}/.test(written) ? `19${born.slice(2)}` : born, day);
    });
    return others.every((other) => other === age) ? age : undefined;
  };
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

const findAge = (born: string, day: string): number =>
  Number(day.slice(0, 4)) - Number(born.slice(0, 4)) - (day.slice(5) < born.slice(5) ? 1 : 0);
