/** Chooses plans by their state and year. */
import { parseObjectId } from './id.ts';
import type { Plan } from './types.ts';

/** A filter on plans. If a list is absent, every plan passes it, even one that lacks the property. */
export interface Selection {
  readonly state?: readonly string[] | undefined;
  readonly planYear?: readonly number[] | undefined;
}

/** A state and year, of which either may be unknown. */
export type Whereabouts = { readonly [Name in 'state' | 'planYear']?: Plan[Name] | undefined };

/** Returns the smallest selection with the plans of all these states and years. */
export const select = (all: readonly Whereabouts[]): Selection => ({
  state: listDistinct(all.map(({ state }) => state)),
  planYear: listDistinct(all.map(({ planYear }) => planYear)),
});

const listDistinct = <Value>(values: readonly (Value | undefined)[]): Value[] | undefined =>
  values.every((value) => value !== undefined) ? [...new Set(values)] : undefined;

/** Whether `outer` has every plan that `inner` has. */
export const covers = (outer: Selection, inner: Selection): boolean =>
  hasAll(outer.state, inner.state) && hasAll(outer.planYear, inner.planYear);

const hasAll = <Value>(outer: readonly Value[] | undefined, inner: readonly Value[] | undefined): boolean =>
  outer === undefined || (inner?.every((value) => outer.includes(value)) ?? false);

/** Returns the state in a federal (HIOS) plan ID, such as `TX` for `99901TX0010003`; undefined for any other ID. */
export const findHiosState = (planId: string): string | undefined =>
  /^\d{5}([A-Z]{2})\d{7}/.exec(planId)?.[1];

/** Guesses a plan's state and year from its `objectId`. The plan itself may say otherwise. */
export function guessWhereabouts(objectId: string): Whereabouts {
  const parts = parseObjectId(objectId);
  return { state: findHiosState(parts?.id ?? ''), planYear: parts?.planYear };
}
