/** The table of market positions, as the page shows it and the workbook has it. */
import { count } from '../../../../src/lib/count.ts';
import { toMetal } from '../../../../src/plan/kind.ts';
import type { MarketPositions, Position } from '../../../../src/plan/types.ts';

type Item = MarketPositions['items'][number];

/** A plan in one rating area. A plan without any rates has one row without a position. */
export interface Row {
  readonly plan: Item;
  readonly position: Position | undefined;
  /** The number of counties in the rating area. */
  readonly areaCounties: number | undefined;
  /** The position with the stored rates, if others are shown. */
  readonly stored?: Position | undefined;
}

export const metalLevels = ['Catastrophic', 'Bronze', 'Silver', 'Gold', 'Platinum'];

export const sorts = {
  area: 'Rating area',
  plan: 'Plan',
  rank: 'Rank',
  premium: 'Premium',
  change: 'Largest increase',
} as const;
export type Sort = keyof typeof sorts;

export const nameOf = ({ planName, objectId }: Item): string => planName ?? objectId;

export const nameArea = (ratingArea: number): string =>
  ratingArea === 0 ? 'Statewide' : `Area ${ratingArea}`;

export function listRows({ items, ratingAreas }: MarketPositions, stored?: MarketPositions): Row[] {
  const before = new Map(stored?.items.map(({ objectId, positions }) => [objectId, positions]));
  // Positions keep their order, unless rounding has made two premiums equal.
  const findStored = ({ objectId, positions }: Item, at: number) =>
    before.get(objectId)?.length === positions.length ? before.get(objectId)?.[at] : undefined;
  const sizes = new Map(ratingAreas.map(({ ratingArea, counties }) => [ratingArea, counties.length]));
  return items.flatMap((plan) =>
    (plan.positions.length === 0 ? [undefined] : plan.positions).map((position, at) => ({
      plan,
      position,
      stored: findStored(plan, at),
      areaCounties: position && sizes.get(position.ratingArea),
    })),
  );
}

/** The known changes since last year, in percent. There are several if plans were merged. */
export const listChanges = (position: Position | undefined): number[] =>
  position?.previous?.flatMap(({ changePercent }) => changePercent ?? []) ?? [];

const last = Number.MAX_SAFE_INTEGER;
const findLevel = ({ metalLevel = '' }: Item) =>
  metalLevels.findIndex((level) => toMetal(level) === toMetal(metalLevel));

/** What is unknown comes last. */
export function sortRows(rows: readonly Row[], sort: Sort): Row[] {
  const by = (value: (row: Row) => number | undefined) => (a: Row, b: Row) =>
    (value(a) ?? last) - (value(b) ?? last);
  const orders = {
    area: by(({ position }) => position?.ratingArea),
    plan: (a: Row, b: Row) =>
      nameOf(a.plan).localeCompare(nameOf(b.plan)) || a.plan.objectId.localeCompare(b.plan.objectId),
    rank: by(({ position }) => position?.rank),
    premium: by(({ position }) => position?.premium),
    change: by(({ position }) => -Math.max(-last, ...listChanges(position))),
  };
  const byLevel = by(({ plan }) => findLevel(plan));
  return rows.toSorted(
    (a, b) => orders[sort](a, b) || orders.area(a, b) || byLevel(a, b) || orders.rank(a, b),
  );
}

/** Says where in its rating area a plan is sold, unless that is everywhere. */
export function describeReach({ position, areaCounties = 0 }: Row): string | undefined {
  if (position === undefined || position.isWholeArea) return undefined;
  if (position.countyCount === areaCounties) return 'Only some ZIP codes';
  return `${position.countyCount} of ${areaCounties} counties`;
}

/** Says why a row has no premium, or why its rank may change. */
export function describeGap({ position }: Row): string | undefined {
  if (position === undefined) return 'No rates are stored';
  if (position.noPremium === 'no-family-tier') return 'No rate for one person';
  if (position.noPremium !== undefined) return 'The rate is unknown';
  return position.unpricedCount ? `${count(position.unpricedCount, 'other plan')} without a rate` : undefined;
}
