import { at } from './at.ts';
import type { Bounds } from './bounds.ts';
import { findShard, mayHave } from './plans.ts';
import type { Place, State } from './state.ts';

/*
 * The parts of Elasticsearch that matter to the protocol: an id is unique in its shard, a write succeeds unless the
 * index has a newer version (`external_gte`), a deletion leaves its version until it is forgotten, and searches see the
 * state of the last refresh.
 */

/** Whether there is an index in this slot (counted from 1). */
export function exists(state: State, slot: number): boolean {
  return slot > 0 && slot <= state.generations.length && at(state.generations, slot - 1).exists === 1;
}

/** Returns the place of an object in a plan's shard. */
export function findPlace(state: State, slot: number, plan: number, object: number, bounds: Bounds): Place {
  return at(at(at(state.generations, slot - 1).places, findShard(plan, bounds)), object);
}

/** Returns false if the index has a newer version or deletion. */
export function put(place: Place, version: number, plan: number): boolean {
  if (version < place.version) return false;
  place.version = version;
  place.owner = plan + 1;
  return true;
}

export function remove(place: Place, version: number): void {
  if (version < place.version) return;
  place.version = version;
  place.owner = 0;
}

/** Makes all writes visible to searches. */
export function refresh(state: State, slot: number): void {
  for (const shard of at(state.generations, slot - 1).places) {
    for (const place of shard) {
      place.seenOwner = place.owner;
      place.seenVersion = place.owner === 0 ? 0 : place.version;
    }
  }
}

/** Returns the version of a plan's object that searches see; 0 if there is none. */
export function seen(state: State, slot: number, plan: number, object: number, bounds: Bounds): number {
  if (!mayHave(plan, object, bounds)) return 0;
  const place = findPlace(state, slot, plan, object, bounds);
  return place.seenOwner === plan + 1 ? place.seenVersion : 0;
}

/** Empties the slot. `isThere` is whether it has an index afterwards. */
export function empty(state: State, slot: number, isThere: boolean): void {
  const generation = at(state.generations, slot - 1);
  generation.exists = isThere ? 1 : 0;
  for (const place of generation.places.flat()) {
    Object.assign(place, { version: 0, owner: 0, seenVersion: 0, seenOwner: 0 });
  }
}

/** Drops a generation. Its name is never reused, so processes that still use the name find no index. */
export function forgetSlot(state: State, slot: number): void {
  const nothing = state.generations.length + 1;
  if (state.saved.epoch !== 0) {
    if (state.saved.live === slot) state.saved.live = nothing;
    if (state.saved.next === slot) state.saved.next = nothing;
  }
  for (const consumer of state.consumers) {
    for (const inFlight of consumer.inFlight) {
      if (inFlight.live === slot) inFlight.live = nothing;
      if (inFlight.next === slot) inFlight.next = nothing;
    }
  }
}
