import type { Plan } from '../../src/plan/types.ts';
import type { Operation } from '../journal/write.ts';
import { makePatches, type Patch } from './patches.ts';
import { listServices, makePlan } from './plans.ts';
import type { Random } from './random.ts';

/** The last known version of a plan. */
export interface Known {
  readonly revision: number;
  readonly plan: Plan;
}

/** A write that a client will send. */
export interface Step {
  readonly id: string;
  readonly operation: Operation;
  /** The new content of the plan; undefined for a deletion. */
  readonly plan?: Plan;
  /** The revision that the write is based on; null if there must be no plan. */
  readonly base: number | null;
  readonly patch?: Patch;
  /** Creates the plan by PUT instead of POST. */
  readonly isPut?: boolean;
}

/** The plans and services of one client; no other client of its organization writes them. */
export interface ClientData {
  readonly org: string;
  /** Undefined if a plan does not exist. */
  readonly plans: ReadonlyMap<string, Known | undefined>;
  /** Services that move between plans. */
  readonly services: readonly string[];
  /** Returns the services that never leave this plan. */
  listFixedServices(id: string): readonly string[];
  /** Returns a new, unique `planType`. */
  nextLabel(): string;
}

/** Yields a client's next writes: one, or two that move a service. Send each before you ask for the next. */
export function* nextSteps(random: Random, data: ClientData): Generator<Step> {
  const { plans, services } = data;
  const id = random.pick([...plans.keys()]);
  const known = plans.get(id);
  if (known === undefined) return yield create(random, data, id);
  // A client's only plan is never deleted, and has no other plan to exchange services with.
  if (plans.size === 1) return yield change(random, data, known, []);
  if (random.chance(0.15)) return yield { id, operation: 'delete', base: known.revision };
  const moving = listServices(known.plan).find((service) => services.includes(service));
  if (moving === undefined || random.chance(0.5)) return yield change(random, data, known, findFree(data));
  yield change(random, data, known, [], moving);
  const other = random.pick([...plans.keys()].filter((each) => each !== id));
  const target = plans.get(other);
  yield target === undefined ? create(random, data, other) : change(random, data, target, [moving]);
}

function create(random: Random, data: ClientData, id: string): Step {
  const services = random.shuffled(findFree(data)).slice(0, random.integer(0, 2));
  const plan = makePlan(id, data.org, data.nextLabel(), [...data.listFixedServices(id), ...services]);
  return { id, operation: 'create', plan, base: null, isPut: random.chance(0.2) };
}

/** Gives the plan a new label, removes the service `leaves`, and adds one of the services in `mayJoin`. */
function change(
  random: Random,
  data: ClientData,
  { revision, plan: from }: Known,
  mayJoin: readonly string[],
  leaves?: string,
): Step {
  const free = findFree(data);
  const joins = random.shuffled(mayJoin.filter((service) => free.includes(service))).slice(0, 1);
  const stays = listServices(from).filter((service) => service !== leaves);
  const plan = makePlan(from.objectId, data.org, data.nextLabel(), [...stays, ...joins]);
  const same = { id: plan.objectId, plan, base: revision };
  if (random.chance(0.3)) return { ...same, operation: 'replace' };
  return { ...same, operation: 'patch', patch: random.pick(makePatches(from, plan)) };
}

/** Returns the services that are in no plan. */
function findFree({ plans, services }: ClientData): string[] {
  const taken = [...plans.values()].flatMap((known) => (known === undefined ? [] : listServices(known.plan)));
  return services.filter((service) => !taken.includes(service));
}
