import { type Price, writePrice } from '../plan-files/sheets/price.ts';
import { findDifference, type ValueChange } from './difference.ts';
import { findHighestCopay } from './merge.ts';
import type { Plan } from './types.ts';

const maxShownLength = 100;
export const onlyOrder = 'only ids, or the order of lists';

/** Finds the values that differ between two plans, without those that follow from others. */
export function findChanges(from: Plan, to: Plan): ReturnType<typeof findDifference> {
  const { changes, isComplete } = findDifference(from, to);
  const paths = new Set(changes.map(({ path }) => path));
  const hasPrices = [from, to].every((plan) => plan.planCostShares.copay === findHighestCopay(plan));
  const isRepeated = ({ path }: ValueChange): boolean =>
    // The highest copay follows from the benefits, and the text of a price from its values.
    (hasPrices && path === '/planCostShares/copay') ||
    (path.endsWith('/text') &&
      ['copay', 'coinsurance'].some((name) => paths.has(path.replace(/text$/, name))));
  return { changes: changes.filter((change) => !isRepeated(change)), isComplete };
}

/** Describes how two plans differ: `Primary care visit, copay: $30 → $35`. */
export function describeChanges(from: Plan, to: Plan): readonly string[] {
  const { changes, isComplete } = findChanges(from, to);
  const words = changes.map(({ path, from: before, to: after }) => {
    return `${describePlace(path, to, from)}: ${describeValue(path, before)} → ${describeValue(path, after)}`;
  });
  if (words.length === 0) return [onlyOrder];
  return isComplete ? words : [...words, 'and more'];
}

/** Describes a place in a plan: `Primary care visit, out-of-network copay` for `/benefits/primary-care/otherTiers/…`. */
export function describePlace(path: string, ...plans: readonly Plan[]): string {
  const [list, code, ...others] = path.slice(1).split('/');
  const members = (steps: readonly (string | undefined)[]) =>
    steps
      .filter((step) => step !== undefined && step !== 'otherTiers' && step !== 'planCostShares')
      .join(' ');
  if (list !== 'benefits' || code === undefined) return members([list, code, ...others]);
  const [benefit] = plans.flatMap(({ benefits = [] }) => benefits.filter((each) => each.code === code));
  return [benefit?.name ?? code, members(others)].filter(Boolean).join(', ');
}

/** Describes a value as people write it: `$30`, `20%`. */
export function describeValue(path: string, value: unknown): string {
  if (value === undefined) return 'nothing';
  const name = path.split('/').at(-1) ?? '';
  if (typeof value === 'number' && name === 'coinsurance') return `${Number((value * 100).toFixed(6))}%`;
  if (typeof value === 'number' && /copay|deductible|limit$/i.test(name)) return `$${value}`;
  if (typeof value === 'object' && value !== null && 'covered' in value) {
    // A benefit, or the members of one that say its price.
    const price = writePrice(value as Price)
      .filter(Boolean)
      .join(' and ');
    return value.covered === false ? 'not covered' : price || 'covered';
  }
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > maxShownLength ? `${text.slice(0, maxShownLength)} …` : text;
}
