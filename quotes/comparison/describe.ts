/** Describes how two versions of a market differ. A market is an organization's plans in one state and year. */
import { count } from '../../src/lib/count.ts';
import { groupBy } from '../../src/lib/group-by.ts';
import { toMoney } from '../../src/plan/care/cost-sharing.ts';
import { sumTallies } from './fields.ts';
import type { Measures } from './market-change.ts';
import { findLargest, type Move, toShare } from './moves.ts';
import type { TermMove } from './terms.ts';

/** Returns clauses, such as `it changes planName in 7 plan variants`. */
export function listChanges({
  insurers,
  addedVariants,
  moves: { premiums, care },
  benchmarks,
  lists,
}: Measures): string[] {
  const tallies = sumTallies(insurers.map((insurer) => insurer.tallies));
  const removed = tallies.get('plans')?.lost ?? 0;
  tallies.delete('plans');
  const variants = (number: number) => count(number, 'plan variant');
  const describeFields = (outcome: 'lost' | 'gained' | 'changed', say: (fields: string) => string) =>
    [...groupBy(tallies, ([, tally]) => tally[outcome])]
      .filter(([number]) => number > 0)
      .sort(([a], [b]) => b - a)
      .map(([number, group]) => `${say(nameFields(group.map(([field]) => field)))} ${variants(number)}`);
  const moves = [
    describeMove('premiums', premiums),
    describeMove('benchmarks', benchmarks.moves),
    describeMove('care', care),
  ];
  return [
    ...(addedVariants > 0 ? [`it adds ${variants(addedVariants)}`] : []),
    ...(removed > 0 ? [`it removes ${variants(removed)}`] : []),
    ...describeFields('lost', (fields) => `it removes all or most of ${fields} from`),
    ...describeFields('gained', (fields) => `it adds ${fields} to`),
    ...describeFields('changed', (fields) => `it changes ${fields} in`),
    ...lists.map(
      ({ name, before, after }) =>
        `it changes ${name}, which has ${count(after, 'entry', 'entries')} (was ${before.toLocaleString('en-US')})`,
    ),
    ...moves.flatMap((text) => (text === undefined ? [] : `it moves ${text}`)),
  ];
}

const list = new Intl.ListFormat('en-US');

export function nameFields(fields: readonly string[], most = fields.length): string {
  const more = fields.length - most;
  return list.format([...fields.toSorted().slice(0, most), ...(more > 0 ? [count(more, 'more field')] : [])]);
}

const amounts = {
  premiums: ['premiums', 'a month'],
  benchmarks: ['the benchmark', 'a month'],
  care: ['the expected cost of care', 'a year'],
} as const;

/**
 * Returns a text such as `premiums in 7 plan variants, by up to 50% ($400 to $200 a month)`; undefined for no changes.
 */
export function describeMove(amount: keyof typeof amounts, moves: readonly Move[]): string | undefined {
  const largest = findLargest(moves);
  if (largest === undefined) return undefined;
  const [name, period] = amounts[amount];
  const where =
    amount === 'benchmarks'
      ? count(new Set(moves.flatMap(({ counties }) => counties)).size, 'county', 'counties')
      : count(moves.length, 'plan variant');
  const write = (cents: number) => toMoney(Math.round(cents / 100));
  const { from, to } = largest;
  const range =
    to === undefined ? `${write(from)} ${period} to none` : `${write(from)} to ${write(to)} ${period}`;
  return `${name} in ${where}${describeShare(largest)} (${range})`;
}

/** Describes the changes of one field, as in `ehbShare in 7 plan variants, by up to 50% (1 to 0.5)`. */
export function describeTerm(moves: readonly TermMove[]): string | undefined {
  const largest = findLargest(moves);
  if (largest === undefined) return undefined;
  const { field, from, to = 'none' } = largest;
  return `${field} in ${count(moves.length, 'plan variant')}${describeShare(largest)} (${from} to ${to})`;
}

function describeShare(move: Move): string {
  if (move.from === 0 || move.to === undefined) return '';
  return `, by up to ${Math.max(1, Math.round(toShare(move) * 100)).toLocaleString('en-US')}%`;
}
