import { relative } from 'node:path';
import fixture from '../../examples/plan.json' with { type: 'json' };
import { seed } from './seed.ts';

/** A plan of the contract. */
export type Plan = typeof fixture;

const suffixCounts = new Map<string, number>();

/**
 * Returns a suffix that no other plan has. IDs decide shards and the order of hits, so under `./dev test`, whose instance
 * starts empty, each test file gets the same suffixes in every run. Any other instance may have an earlier run's plans.
 */
export function unique(): string {
  if (process.env['PLANBASE_TEST_SUITE'] === undefined) return crypto.randomUUID().slice(0, 8);
  // Bun.main is the test file that is running.
  const file = relative(import.meta.dir, Bun.main);
  const count = (suffixCounts.get(file) ?? 0) + 1;
  suffixCounts.set(file, count);
  return Bun.SHA256.hash(`${seed} ${file} ${count}`, 'hex').slice(0, 8);
}

/** Returns the example plan with this suffix on all ids. */
export function planNumber(suffix: string): Plan {
  return JSON.parse(JSON.stringify(fixture), (key, value) =>
    key === 'objectId' ? `${value}-${suffix}` : value,
  );
}

/** Returns all objectIds of a plan, sorted. */
export function listIds(plan: Plan): string[] {
  const ids: string[] = [];
  JSON.stringify(plan, (key, value) => {
    if (key === 'objectId') ids.push(value);
    return value;
  });
  return ids.sort();
}

export interface LargePlanOptions {
  readonly objectId: string;
  /** At most 1 000. A plan has 2 objects, and 3 for each service. */
  readonly services: number;
  /** Approximate size of the plan as JSON. Names of services are padded to reach it. */
  readonly bytes?: number;
  readonly org?: string;
  /** Objects of different generations have different ids. The plan itself keeps its id. */
  readonly generation?: number;
}

/** Letters of four bytes, because names may have at most 1 000 characters. */
const word = `${'\u{10330}'.repeat(8)} `;
const maxWords = 110;

/** Makes a valid plan of the given size. */
export function largePlan({ objectId, services, bytes = 0, org, generation = 0 }: LargePlanOptions): Plan {
  const _org = org ?? fixture._org;
  const shares = (id: string) => ({ ...fixture.planCostShares, _org, objectId: id });
  const build = (words: number): Plan => ({
    ...fixture,
    _org,
    objectId,
    planCostShares: shares(`${objectId}-${generation}-c`),
    linkedPlanServices: Array.from({ length: services }, (_, i) => {
      const id = `${objectId}-${generation}-${i}`;
      const name = `${i} ${word.repeat(words)}`;
      return {
        linkedService: { _org, objectId: `${id}-s`, objectType: 'service', name },
        planserviceCostShares: shares(`${id}-c`),
        _org,
        objectId: id,
        objectType: 'planservice',
      };
    }),
  });
  const missingBytes = bytes - Buffer.byteLength(JSON.stringify(build(0)));
  const words = Math.floor(missingBytes / Buffer.byteLength(word) / services);
  return build(Math.min(Math.max(words, 0), maxWords));
}
