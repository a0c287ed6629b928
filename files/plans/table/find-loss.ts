/** Whether a plan fits in a table with one row per benefit. */
import { withoutCustom } from '../../../src/plan/custom.ts';
import { nameRates } from '../../../src/plan/rates/rate-periods.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { toFormerRows } from './plan-rows.ts';
import { toTablePlan } from './table-plan.ts';

export const fitsPlanTable = (plan: Plan): boolean => findLoss(plan) === undefined;

/**
 * Returns why an import of its rows would not give the plan again; undefined if it would. A price may be worded
 * differently: with another `text`, or as a copay of 0 instead of a coinsurance of 0.
 */
export function findLoss(whole: Plan): string | undefined {
  const { premiums = [], ...plan } = withoutCustom(whole);
  const periods = premiums.map(nameRates);
  const repeated = periods.find((name, at) => periods.indexOf(name) !== at);
  if (repeated !== undefined) return `it has two premiums for ${repeated}`;
  const unreadable: string[] = [];
  const rows = toFormerRows(plan).map((row) => ({ ...row, place: { file: '', row: 1 } }));
  const read = toTablePlan(rows, plan._org, ({ column }) => unreadable.push(column));
  return read === undefined ? `it has no ${unreadable[0]}` : findChange(plan, read);
}

/** Describes the first difference between two values. */
function findChange(from: unknown, to: unknown, path = ''): string | undefined {
  if (!isObject(from) || !isObject(to)) {
    return from === to ? undefined : `${path} would be ${JSON.stringify(to)?.slice(0, 80) ?? 'lost'}`;
  }
  for (const name of new Set([...Object.keys(from), ...Object.keys(to)])) {
    const isPrice = path.startsWith('/benefits/') && ('copay' in to || 'coinsurance' in to);
    const isZero = ['copay', 'coinsurance'].includes(name) && !from[name] && !to[name];
    if (isPrice && (name === 'text' || isZero)) continue;
    // A table shows no prices of a benefit that is not covered, and its import keeps them.
    if (name === 'otherTiers' && from['covered'] === false) continue;
    const change = findChange(from[name], to[name], `${path}/${name}`);
    if (change !== undefined) return change;
  }
  return undefined;
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
