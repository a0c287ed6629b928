/**
 * Values that are readable but probably mistakes. Each rule returns what is wrong, or undefined for a plausible value.
 * A value that is already stored is never implausible.
 */

import { toMoney } from '../care/cost-sharing.ts';
import { findKind } from '../kind.ts';
import type { Plan } from '../types.ts';

export function doubtRate(rate: number, stored: number | undefined): string | undefined {
  if (rate === stored) return undefined;
  if (rate === 0) return 'would make the plan free, and may be a blank cell that was multiplied';
  if (/^9{4,}$/.test(String(Math.floor(rate)))) return 'looks like a placeholder for a missing rate';
  if (stored !== undefined && Math.abs(rate - stored) > stored / 2)
    return `differs from the stored rate of ${toMoney(stored)} by more than half`;
  return undefined;
}

export function doubtLastAge(lastAge: number | undefined, stored: number | undefined): string | undefined {
  return lastAge === 0 && stored !== 0 ? 'would sell the plan only to infants' : undefined;
}

const maximums = { deductible: 'outOfPocketLimit', familyDeductible: 'familyOutOfPocketLimit' } as const;

type Deductible = keyof typeof maximums;

export function doubtDeductible(name: Deductible, plan: Plan, stored: Plan | undefined): string | undefined {
  // A dental plan's maximum is only for children.
  if (findKind(plan).isDental) return undefined;
  const { [name]: deductible, [maximums[name]]: maximum } = plan.planCostShares;
  if (deductible === undefined || maximum === undefined || deductible <= maximum) return undefined;
  const before = stored?.planCostShares;
  if (deductible === before?.[name] && maximum === before[maximums[name]]) return undefined;
  return `is above the out-of-pocket maximum of ${toMoney(maximum)}`;
}

type Identity = { readonly [Name in 'planName' | 'issuer']?: string | undefined };

const toLoose = (text: string): string =>
  text
    .normalize()
    .toLowerCase()
    .replaceAll(/[^\p{L}\d]/gu, '');

/** Doubts a plan's name if its insurer changes, too. A key may be unique only within one insurer, as in Medicare. */
export function doubtIdentity(plan: Identity, stored: Identity | undefined): string | undefined {
  const differs = (name: keyof Identity) => {
    const [now, before] = [plan[name], stored?.[name]];
    return now !== undefined && before !== undefined && toLoose(now) !== toLoose(before);
  };
  if (!differs('planName') || !differs('issuer')) return undefined;
  return `from ${plan.issuer} would replace "${stored?.planName}" from ${stored?.issuer}. If they are different plans, each needs a key of its own`;
}
