import { toPlanPath } from '../../files/writes/send.ts';
import { type Api, mapEach, read, readList } from '../../local/api.ts';
import { shorten } from './history.ts';

/** A plan as its client, the store, a search or a replica knows it. What one of them does not know is not compared. */
export interface Version {
  readonly revision?: number;
  readonly text?: string;
}

/** Versions by plan; undefined if the plan does not exist. */
export type Versions = ReadonlyMap<string, Version | undefined>;

/** Reads a plan from the store, not from the cache of an API process. */
export async function readStored(
  api: Api,
  plan: string,
  withinMs?: number,
): Promise<Required<Version> | undefined> {
  const headers = { 'cache-control': 'no-cache' };
  const answer = await read(api, toPlanPath(plan), { headers, ...(withinMs && { withinMs }) });
  if (answer === undefined) return undefined;
  const { revision, text } = answer;
  if (revision === undefined) throw new Error(`${plan} was answered without an entity tag.`);
  return { revision, text };
}

/** Returns all plans of an organization that a search finds. */
async function readFound(api: Api, org: string): Promise<Versions> {
  const path = `/v1/plans?org=${encodeURIComponent(org)}&limit=100`;
  const found = await readList<{ readonly objectId: string; readonly revision: number }>(api, path);
  return new Map(found.map(({ objectId, revision }) => [objectId, { revision }]));
}

/** Returns a line of text for each plan of `expected` that differs in `found`. */
export function listDifferences(expected: Versions, found: Versions): string[] {
  return [...expected].flatMap(([plan, version]) => {
    const other = found.get(plan);
    return isSame(version, other) ? [] : [`${plan}: is ${describe(other)}, expected ${describe(version)}`];
  });
}

function isSame(a: Version | undefined, b: Version | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  const isKnown = (name: keyof Version) => a[name] !== undefined && b[name] !== undefined;
  return (['revision', 'text'] as const).every((name) => !isKnown(name) || a[name] === b[name]);
}

function describe(version: Version | undefined): string {
  if (version === undefined) return 'not there';
  const { revision, text } = version;
  return [...(revision ? [`at ${revision}`] : []), ...(text ? [shorten(text)] : [])].join(' ');
}

export interface Compared {
  /** The plans in the store. */
  readonly stored: Versions;
  /** Plans that cannot be read, or whose stored version is not the expected one. */
  readonly store: readonly string[];
  /** Plans that a search finds in another version than the stored one. */
  readonly search: readonly string[];
  /** Ids of plans that a search finds, and that are not among the expected ones. */
  readonly others: readonly string[];
}

const pollMs = 500;

/**
 * Compares plans of an organization with the store, and the store with a search, which gets `withinMs` to catch up.
 *
 * @param expected a plan is `unknown` if a write without an answer may have changed it
 */
export async function comparePlans(
  api: Api,
  org: string,
  expected: ReadonlyMap<string, Version | undefined | 'unknown'>,
  withinMs: number,
): Promise<Compared> {
  const stored = new Map<string, Version | undefined>();
  const store: string[] = [];
  await mapEach([...expected.keys()], async (plan) => {
    try {
      stored.set(plan, await readStored(api, plan));
    } catch (error) {
      store.push(`${plan}: ${error}`);
    }
  });
  const known = [...expected].flatMap(([plan, version]) =>
    version === 'unknown' || !stored.has(plan) ? [] : [[plan, version] as const],
  );
  store.push(...listDifferences(new Map(known), stored));
  // A token that could write nothing may not be allowed to search either.
  if (expected.size === 0) return { stored, store, search: [], others: [] };
  for (const endsMs = performance.now() + withinMs; ; await Bun.sleep(pollMs)) {
    const found = await readFound(api, org);
    const search = listDifferences(stored, found);
    if (search.length > 0 && performance.now() < endsMs) continue;
    return { stored, store, search, others: [...found.keys()].filter((plan) => !expected.has(plan)) };
  }
}
