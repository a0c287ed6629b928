/**
 * What an edit does to a variant's actuarial value. The model's own value is no verdict, because it puts half of all legal
 * designs out of range. Only its change is used, on top of the value that the insurer filed.
 */

import { findDesignLaw } from '../../../files/checks/design-law.ts';
import { findKind } from '../../../src/plan/kind.ts';
import { toPlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { findActuarialValue } from '../expected/actuarial-value.ts';

/** In percentage points: 70.12 is 70.12%. Each is undefined where it is unknown. */
export interface ValueEstimate {
  readonly filed: number | undefined;
  /** To one decimal. */
  readonly change: number | undefined;
  /** What the law allows for the level, variant and year. */
  readonly range: readonly [lowest: number, highest: number] | undefined;
  /** Whether `filed` plus `change` leaves `range` by more than half a point. */
  readonly isHighlighted: boolean;
}

/** Whose prices apply to a plan that states no year. */
const assumedYear = 2026;

/** @param before the variant as it is stored */
export function estimateActuarialValue(before: Plan, after: Plan): ValueEstimate {
  const filed = readFiledValue(after);
  const [from, to] = [before, after].map((plan) =>
    findActuarialValue(toPlanCard({ ...plan, premiums: [] }), after.planYear ?? assumedYear),
  );
  // Adding 0 turns -0 into 0.
  const change = from === undefined || to === undefined ? undefined : Math.round((to - from) * 1000) / 10 + 0;
  const range = findValueRange(after);
  const sum = filed === undefined ? undefined : filed + (change ?? 0);
  return { filed, change, range, isHighlighted: isOutside(sum, range) };
}

export function readFiledValue({ attributes }: Plan): ValueEstimate['filed'] {
  const share = Number(attributes?.['actuarialValue']);
  return share > 0 && share <= 1 ? Math.round(share * 10_000) / 100 : undefined;
}

export const isOutside = (value: number | undefined, range: ValueEstimate['range']): boolean =>
  value !== undefined && range !== undefined && (value < range[0] - 0.5 || value > range[1] + 0.5);

const levels = new Map(Object.entries({ bronze: 60, silver: 70, gold: 80, platinum: 90 }));
const reducedLevels = new Map(Object.entries({ '04': 73, '05': 87, '06': 94 }));

export function findValueRange(plan: Plan): ValueEstimate['range'] {
  const { metal = '', variant = '01', market } = findKind(plan);
  const margins = findDesignLaw(plan.planYear)?.valueMargins;
  const [level, reduced] = [levels.get(metal), reducedLevels.get(variant)];
  if (margins === undefined || level === undefined || variant === '02') return undefined;
  if (reduced !== undefined) return [reduced - margins.reduced, reduced + 1];
  const isExchangeSilver = metal === 'silver' && market === 'individual' && variant !== '00';
  // Expanded bronze plans may be 5 points above their level.
  return [
    level - (isExchangeSilver ? margins.exchangeSilver : margins.standard),
    level + (metal === 'bronze' ? 5 : 2),
  ];
}
