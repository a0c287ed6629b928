/** Deductibles and out-of-pocket maximums in a text: `$1,500 deductible`, `moop under 8k`. */
import { year } from './facts.ts';
import { type Meaning, matchRuns, type Run } from './phrase.ts';

const deductible = '(?:individual |annual )?(?:med |medical )?(?<!(?:family|drug|rx|dental) )deductible';
const limit = '(?<!family )(?:max |maximum )?(?:out of pocket|oop|moop|oopm)(?: max| maximum| limit)?';
const subject = `(?:${deductible}|${limit})`;

/** Without a dollar sign, a year or a ZIP code is no amount. */
export const amount = String.raw`(?:\$\d{1,6}(?:\.\d\d)?|\$?\d\d?(?:\.\d\d?)?k|0|zero|(?!${year})[1-9]\d{2,3}|[257][05]|1\d\d[05]0)(?: dollars?)?`;
const below = '<|under|below|(?:less|lower|smaller) than';
const above = '>|over|above|(?:more|higher|greater|larger) than|exceed(?:s|ing)?';
const not = '(?:no|not|nothing|never|not to|does not|doesnt)';
const atMost = `<=|(?:at or )?(?:${below})(?: or equal to)?|${not} (?:${above})|up ?to|at most|capped at|max|maximum`;
const atLeast = `>=|(?:at or )?(?:${above})(?: or equal to)?|${not} (?:${below})|at least|starting at|min|minimum`;
const orLess = '(?:or|and) (?:less|lower|under|below)|(?:max|maximum|at most|tops)$';
/** `\x2b` is a plus sign, as in "5000+". `matchRuns` rejects patterns with a literal one. */
const orMore = String.raw`(?:or|and) (?:more|higher|over|above|greater|up(?! to))|(?:min|minimum|at least)$|\x2b`;
/** In "500 or over 5000", "or over" belongs to the second amount. */
const nextBound = ` (?:or|and) (?:${below}|${above}) ${amount}(?!\\S)`;
const tail = `(?:(?!${nextBound}) (?:${orLess}|${orMore}))?`;
const bounded = `(?:${atMost}|${atLeast}) ${amount}`;
const [lower, upper] = [`(?:${atLeast}) ${amount}`, `(?:${atMost}) ${amount}`];
const bothBounds = `${lower} (?:and |but )?${upper}|${upper} (?:and |but )${lower}`;
const range = `(?:(?:between |from )?${amount} (?:and|to|through) ${amount}|(?:(?:${atMost}|${atLeast}) )?${amount}${tail})`;

const pattern = [
  // In "Gold 1500 oop under 8000", the first amount belongs to the name.
  `(?!${amount} ${subject} ${bounded}(?!\\S| ${subject}))(?:${bothBounds}|${range}) ${subject}${tail}`,
  `(?:(?:max|maximum|min|minimum) )?${subject} (?:of |is )?(?:(?:${amount} ${amount}|${bothBounds})(?! ${subject})|${range})`,
  '(?:no|without|without a) deductible',
].join('|');

/**
 * Whether the text mentions prices. An amount that does not say what it is for may then be a premium, which cannot be
 * filtered without an age.
 */
export const speaksOfPrices = (keys: readonly string[]): boolean =>
  matchRuns(keys, '(?:premium|price|cost|rate)s?|month|monthly|mo|budget').length > 0;

/**
 * A bound or range that does not say what it is for, such as "under $2,000", counts as a deductible if its amounts
 * exceed this and the text mentions no prices. Few monthly premiums are higher.
 */
const maxPremium = 999;

export function findAmounts(keys: readonly string[]): Meaning[] {
  const bare = speaksOfPrices(keys)
    ? []
    : matchRuns(keys, `${bounded}|between ${amount} and ${amount}|${amount} to ${amount}`);
  const large = bare.filter((run) =>
    matchRuns(run.keys, amount).every((each) => toNumber(each) > maxPremium),
  );
  return [...matchRuns(keys, pattern), ...large].map(readAmount);
}

/**
 * Turns words such as "under 5000" into a filter. Bounds are inclusive, like all bounds of lists. The amount is a
 * deductible unless the words name the out-of-pocket maximum.
 */
export function readAmount(run: Run): Meaning {
  const [ofLimit] = matchRuns(run.keys, limit);
  // The "max" of "max out of pocket" is no bound.
  const keys = ofLimit ? run.keys.toSpliced(ofLimit.start, ofLimit.keys.length) : run.keys;
  const [name, title] = ofLimit
    ? ['outOfPocketLimit', 'Out-of-pocket maximum']
    : ['deductible', 'Deductible'];
  const [low = 0, high = low] = readNumbers(matchRuns(keys, amount)).sort((a, b) => a - b);
  const toFilter = (text: string, conditions: object) => ({
    ...run,
    filter: { label: `${title} ${text}`, conditions },
  });
  const [min, max] = [{ [`${name}Min`]: low }, { [`${name}Max`]: high }];
  const [bound] = matchRuns(keys, [atMost, atLeast, orLess, orMore].join('|'));
  if (low < high) return toFilter(`${toDollars(low)} to ${toDollars(high)}`, { ...min, ...max });
  if (bound === undefined) return toFilter(toDollars(low), { ...min, ...max });
  return matchRuns(bound.keys, `^(?:${atMost}|${orLess})`).length > 0
    ? toFilter(`up to ${toDollars(high)}`, max)
    : toFilter(`at least ${toDollars(low)}`, min);
}

/** In "$1-2k", the `k` belongs to both amounts. */
function readNumbers(amounts: readonly Run[]): number[] {
  const numbers = amounts.map(toNumber);
  const [first = 0, second = 0] = numbers;
  const sharesThousands = amounts[1]?.keys[0]?.endsWith('k') && first * 1_000 < second;
  return sharesThousands ? [first * 1_000, second] : numbers;
}

const toNumber = ({ keys: [key = ''] }: Run) => readNumber(key);

export const readNumber = (key: string): number =>
  key === 'zero' ? 0 : Number(key.replace('$', '').replace('k', 'e3'));

const toDollars = (dollars: number) => `$${dollars.toLocaleString('en-US')}`;
