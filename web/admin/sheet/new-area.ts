/** Adds a rating area to a draft. */

import { ageCurve, followsFederalCurve } from '../../../files/checks/age-curve.ts';
import { findKind } from '../../../src/plan/kind.ts';
import { fromCents, takeShare, toCents } from '../../../src/plan/money.ts';
import { type AreaRates, findBaseRate } from '../../../src/plan/rates/area-rates.ts';
import { adultAge } from '../../../src/plan/rating/household.ts';
import { ageBands } from '../../../src/plan/rating/premium.ts';
import type { Plan, Premium } from '../../../src/plan/types.ts';
import { applyEdits, type Draft, setCell } from './edits.ts';
import { listRateFields, scale, toRateField } from './rate-fields.ts';

/** A way to get an area's other rates from that of one adult. */
export interface RateShape {
  readonly label: string;
  readonly fill: (rate: number) => AreaRates;
  readonly lastAge?: number | undefined;
}

const federal: RateShape = {
  label: 'Follow the federal age curve',
  fill(rate) {
    const at = (band: number) => fromCents(takeShare(toCents(rate), (ageCurve[band] ?? 0) / 1000));
    return { prices: Object.fromEntries(ageBands.map((age, band) => [age, at(band)])) };
  },
};

const plain: readonly RateShape[] = [
  {
    label: 'I will type or paste each age',
    fill: (rate) => ({
      prices: { [adultAge]: rate },
      unknownAges: ageBands.filter((age) => age !== adultAge),
    }),
  },
  { label: 'I will type or paste each family tier', fill: (adult) => ({ familyPrices: { adult } }) },
  { label: 'Are the same at every age', fill: (rate) => ({ prices: { 0: rate } }) },
];

/** Returns those that suit a plan, the likeliest first. */
export function listRateShapes(plan: Plan): RateShape[] {
  const kind = findKind(plan);
  const copied = listRateFields([plan])
    .slice(0, 1)
    .flatMap(({ name, read, premium: { lastAge } }) => {
      const rates = read(plan) ?? {};
      const base = findBaseRate(rates);
      return base
        ? {
            label: `Scale from ${name.toLowerCase()}`,
            lastAge,
            fill: (rate: number) => scale(rates, rate / base),
          }
        : [];
    });
  return [...copied, ...(followsFederalCurve(plan, kind) && !kind.isDental ? [federal] : []), ...plain];
}

/** Adds it to each variant that lacks it. Throws if none does. */
export function addArea(draft: Draft, plans: readonly Plan[], area: Premium, rates: AreaRates): Draft {
  const field = toRateField(area, 0);
  const objectIds = plans
    .filter((plan) => (field.read(plan) ?? field.read(applyEdits(plan, draft.edits))) === undefined)
    .map(({ objectId }) => objectId);
  if (objectIds.length === 0)
    throw new Error(`The plan already has “${field.name}”. Change its row instead.`);
  return setCell(draft, plans, { field, objectIds }, rates);
}
