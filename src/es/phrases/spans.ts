/**
 * Finds ranges of years and of metal levels (the coverage tiers of health plans) in a search text: `bronze to gold`,
 * `silver and up`, `before 2027`.
 */
import { amount } from './amounts.ts';
import { type Meaning, matchRuns, type Run, type Vocabulary } from './phrase.ts';

/** The metal levels in ascending order. A filter for Bronze includes Expanded Bronze. */
const levels = ['Catastrophic', 'Bronze', 'Silver', 'Gold', 'Platinum'];
export const level = levels.join('|').toLowerCase();

/** A level or a year in the text. */
interface Point extends Run {
  readonly scale: 'metalLevel' | 'planYear';
  readonly rank: number;
}

interface Bound {
  /** Patterns for the words before a level or year, such as "at least," and after it, such as "and up." */
  readonly before: string;
  readonly after?: string;
  readonly label: string;
  readonly accepts: (rank: number, limit: number) => boolean;
}

/**
 * In "gold and under $2,000" and "gold and after 2025", "under" and "after" belong to what follows, and not to "gold".
 */
const noAmountFollows = String.raw`(?! ${amount}(?!\S))`;
/**
 * Things that "lower" or "better" can describe instead of a metal level. "Gold and lower premiums" asks for gold plans
 * with low premiums. But if an amount follows, as in "gold and lower, deductible under 500", the text asks for the
 * levels up to gold.
 */
const wished =
  '(?:cost|price|premium|rate|deductible|copay|benefit|network)s?|priced|monthly|out of pocket|oop|coverage';
const noWishFollows = String.raw`(?! than| (?:${wished})(?!\S)(?!(?: \S{1,12}){0,3} ${amount}(?!\S)))`;
const noYearFollows = String.raw`(?! (?:\d|py|last|this|next))`;

const bounds: readonly Bound[] = [
  {
    before: '>=|at least|at or above|(?:in|on) or after|since|starting(?: at| in| from| with)?|minimum',
    after: String.raw`\x2b|onwards?|upwards?|on$|(?<=\d )on(?= (?:${level}|[eph][mp]o))|up$|(?:and|or) (?:up(?! to)|(?:higher|better|later|newer|beyond|more)${noWishFollows}|(?:above|over)${noAmountFollows}|after${noYearFollows})`,
    label: 'From',
    accepts: (rank, limit) => rank >= limit,
  },
  {
    before: '<=|at most|at or below|(?:in|on) or before|up ?to|through|until|till',
    after: `(?:and|or) (?:down|(?:lower|worse|earlier|older|less)${noWishFollows}|(?:below|under)${noAmountFollows}|before${noYearFollows})`,
    label: 'Up to',
    accepts: (rank, limit) => rank <= limit,
  },
  {
    before: '>|above|over|after|(?:higher|better|later|newer|more) than',
    label: 'Above',
    accepts: (rank, limit) => rank > limit,
  },
  {
    before: '<|below|under|before|prior to|(?:lower|worse|earlier|older|less) than',
    label: 'Below',
    accepts: (rank, limit) => rank < limit,
  },
];

const yearLabels: Readonly<Record<string, string>> = { Above: 'After', Below: 'Before' };

/** @param facts the single filter values found in the text, such as "bronze" and "gold," which can be a span's ends */
export function findSpans(
  keys: readonly string[],
  facts: readonly Meaning[],
  vocabulary: Vocabulary,
): Meaning[] {
  const points = facts.flatMap((fact) => toPoint(fact, keys) ?? []);
  const years = (vocabulary.values['planYear'] ?? []).map(Number).sort((a, b) => a - b);
  const listValues = ({ scale }: Point, accepts: (rank: number) => boolean) =>
    scale === 'planYear' ? years.filter(accepts).map(String) : levels.filter((_, rank) => accepts(rank));
  const toRun = (start: number, end: number): Run => ({ start, end, keys: keys.slice(start, end) });

  const closed = points.flatMap((first): Meaning[] => {
    const isBetween = keys[first.start - 1] === 'between';
    const last = findOtherEnd(keys, first, points, isBetween);
    if (last === undefined) return [];
    const [low, high] = first.rank <= last.rank ? [first, last] : [last, first];
    const values = listValues(first, (rank) => low.rank <= rank && rank <= high.rank);
    const conditions = first.scale === 'planYear' ? { planYear: values.map(Number) } : { metalLevel: values };
    const run = toRun(isBetween ? first.start - 1 : first.start, last.end);
    return [{ ...run, filter: { label: `${toName(low)} to ${toName(high)}`, conditions } }];
  });

  const open = points.flatMap((point) =>
    bounds.flatMap(({ before, after, label, accepts }) => {
      const leading = matchRuns(keys, before).filter(({ end }) => end === point.start);
      const trailing = after ? matchRuns(keys, after).filter(({ start }) => start === point.end) : [];
      const title = point.scale === 'planYear' ? (yearLabels[label] ?? label) : label;
      return [...leading, ...trailing].map(
        ({ start, end }): Meaning => ({
          ...toRun(Math.min(start, point.start), Math.max(end, point.end)),
          filter: { label: `${title} ${toName(point)}`, conditions: {} },
          allowed: { [point.scale]: listValues(point, (rank) => accepts(rank, point.rank)) },
        }),
      );
    }),
  );
  return [...closed, ...open];
}

function toPoint({ filter, ...run }: Meaning, keys: readonly string[]): Point | undefined {
  const { planYear: [year] = [], metalLevel: [name = ''] = [] } = filter?.conditions ?? {};
  if (year !== undefined) return { ...run, scale: 'planYear', rank: year };
  // Expanded Bronze and Silver 87 have no rank of their own.
  const isPartOfLonger = keys[run.start - 1] === 'expanded' || /^(?:73|87|94)$/.test(keys[run.end] ?? '');
  if (isPartOfLonger || !levels.includes(name)) return undefined;
  return { ...run, scale: 'metalLevel', rank: levels.indexOf(name) };
}

function findOtherEnd(
  keys: readonly string[],
  first: Point,
  points: readonly Point[],
  isBetween: boolean,
): Point | undefined {
  const link = matchRuns(keys, '(?:up |down )?to|through|until|till|and').find(
    ({ start }) => start === first.end,
  );
  if (link === undefined || (link.keys[0] === 'and' && !isBetween)) return undefined;
  const next = keys[link.end] ?? '';
  const isShortYear = first.scale === 'planYear' && /^[2-4]\d$/.test(next);
  if (isShortYear) return { ...first, end: link.end + 1, rank: 2000 + Number(next) };
  return points.find(({ start, scale }) => start === link.end && scale === first.scale);
}

const toName = ({ scale, rank }: Point): string => `${scale === 'planYear' ? rank : levels[rank]}`;
