/** Which plan follows which from one year to the next, according to the Plan ID Crosswalk of CMS. */
import { groupBy } from '../../../src/lib/group-by.ts';
import { toShownId } from '../../../src/plan/id.ts';
import type { Place } from '../../../src/plan/rating/premium.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { MarketDeclaration } from '../../../src/plan/types.ts';

type Row = NonNullable<MarketDeclaration['crosswalk']>[number];

/** The rows for each of last year's plans, by `toPlanId`. */
export type Crosswalk = ReadonlyMap<string, readonly Row[]>;

export const toCrosswalk = (rows: readonly Row[] = []): Crosswalk => groupBy(rows, ({ from }) => from);

/** Returns the id that a plan has in all its variants and years, such as `99901TX0010003`. */
export function toPlanId({ objectId, kind }: Pick<PlanCard, 'objectId' | 'kind'>): string {
  return kind.variant === undefined ? toShownId(objectId) : kind.standardId;
}

export type Successor = {
  /** The plan for members who have become too old for theirs, such as a catastrophic plan. */
  readonly ageOffPlanId?: string | undefined;
} & (
  | { readonly kind: 'plan'; readonly planId: string }
  | { readonly kind: 'ended' | 'needs-zip-code' | 'ambiguous' }
);

/** Without a row for the place, the successor is the plan with the same id, which may not exist. */
export function findSuccessor(crosswalk: Crosswalk, planId: string, { county, zipCode }: Place): Successor {
  const inCounty = (crosswalk.get(planId) ?? []).filter(({ counties }) => counties?.includes(county) ?? true);
  // The narrowest rows count: those for ZIP codes, then for counties, then for the state.
  const forParts = inCounty.filter(({ zipCodes }) => zipCodes !== undefined);
  const forAll = inCounty.filter(({ zipCodes }) => zipCodes === undefined);
  const forCounty = forAll.filter(({ counties }) => counties !== undefined);
  const elsewhere = forCounty.length > 0 ? forCounty : forAll;
  if (zipCode === undefined && forParts.length > 0) {
    const rows = [...forParts, ...(elsewhere.length > 0 ? elsewhere : [{ from: planId, to: planId }])];
    return new Set(rows.map(({ to }) => to)).size > 1 ? { kind: 'needs-zip-code' } : choose(planId, rows);
  }
  const forZipCode = forParts.filter(({ zipCodes }) => zipCodes?.some((each) => each === zipCode));
  return choose(planId, forZipCode.length > 0 ? forZipCode : elsewhere);
}

/** A row with a successor outranks one without: the Marketplace moves members whose insurer has ended their plan. */
function choose(planId: string, rows: readonly Row[]): Successor {
  if (rows.length === 0) return { kind: 'plan', planId };
  const moves = rows.filter(({ to }) => to !== undefined);
  const [first] = moves;
  const ageOffPlanId = rows.find(({ ageOffTo }) => ageOffTo !== undefined)?.ageOffTo;
  if (first?.to === undefined) return { kind: 'ended', ageOffPlanId };
  if (moves.some(({ to }) => to !== first.to)) return { kind: 'ambiguous' };
  return { kind: 'plan', planId: first.to, ageOffPlanId };
}
