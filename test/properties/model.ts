import type { Plan } from '../support/plans.ts';

/** A request for a plan. */
export interface Step {
  readonly kind: 'create' | 'replace' | 'patch' | 'delete' | 'read';
  readonly plan: number;
  /** What a write makes of the plan. Also chooses the media type of a patch. */
  readonly value: number;
  /**
   * The precondition of a replacement, patch or deletion. `seen`: the last known entity tag of the plan; `old`: a tag
   * that never matches; `new`: there must be no plan.
   */
  readonly condition: 'seen' | 'old' | 'any' | 'none' | 'new';
}

/** A request and its response. Times are milliseconds of a monotonic clock. */
export interface Event {
  readonly step: Step;
  /** The value of `If-Match`, or `new` for `If-None-Match: *`. */
  readonly condition: string | undefined;
  readonly startMs: number;
  readonly endMs: number;
  readonly status: number;
  /** The revision in the entity tag or Change-Token of the response, if any. */
  readonly revision: number | undefined;
  readonly body: unknown;
}

/** A stored plan. */
interface StoredPlan {
  readonly revision: number;
  readonly body: Plan;
}

/** All plans after a certain write. */
export type World = ReadonlyMap<number, StoredPlan>;

/** Makes the body of a plan for a value. Two plans with odd values conflict, because they contain the same object. */
export type MakeBody = (plan: number, value: number) => Plan;

/** Returns the expected status of a request in this world, and the body of the plan afterwards. */
export function predict(
  world: World,
  { step, condition }: Pick<Event, 'step' | 'condition'>,
  makeBody: MakeBody,
): { readonly status: number; readonly body: Plan | undefined } {
  const present = world.get(step.plan);
  const unchanged = (status: number) => ({ status, body: present?.body });
  if (step.kind === 'read') return unchanged(present === undefined ? 404 : 200);
  const { kind, plan, value } = step;
  if (kind === 'create' || (kind === 'replace' && condition === 'new')) {
    if (present !== undefined) return unchanged(kind === 'create' ? 409 : 412);
    const body = makeBody(plan, value);
    return ownedElsewhere(world, plan, body) ? unchanged(409) : { status: 201, body };
  }
  if (present === undefined) return unchanged(404);
  if (condition === undefined) return unchanged(428);
  if (condition !== '*' && condition !== `"${present.revision}"`) return unchanged(412);
  if (kind === 'delete') return { status: 204, body: undefined };
  const body = kind === 'replace' ? makeBody(plan, value) : { ...present.body, planType: readType(value) };
  return ownedElsewhere(world, plan, body) ? unchanged(409) : { status: 200, body };
}

export function readType(value: number): string {
  return `type-${value}`;
}

function ownedElsewhere(world: World, plan: number, body: Plan): boolean {
  const own = body.planCostShares.objectId;
  return [...world].some(
    ([other, { body: theirs }]) => other !== plan && theirs.planCostShares.objectId === own,
  );
}
