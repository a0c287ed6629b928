/**
 * Counts the plans that keep, change, gain, or lose each field between two versions of a market. The fields are found
 * by walking the plans, so a new field is covered automatically.
 */

import { getOrAdd } from '../../src/lib/get-or-add.ts';
import type { Plan } from '../../src/plan/types.ts';

/** A plan, with an opaque text that identifies its insurer's drug lists. */
export type ComparedPlan = Plan & { readonly drugLists?: string | undefined };

/**
 * All numbers count plan variants. A plan's variants are its versions with different cost sharing, each stored under
 * its own ID.
 */
export interface Tally {
  had: number;
  /** The variants that keep less than half of their values in this field, such as 3 of 40 copays. */
  lost: number;
  gained: number;
  changed: number;
  /** The plans of the variants in `lost`. */
  readonly losers: Set<string>;
}

/** The tally of each field, keyed by a path such as `benefits.copay`. */
export type Tallies = Map<string, Tally>;

export const openTally = (tallies: Tallies, field: string): Tally =>
  getOrAdd(tallies, field, () => ({ had: 0, lost: 0, gained: 0, changed: 0, losers: new Set<string>() }));

/** The comparison skips IDs, and the plan's own copay. CMS files state none, and removing a guessed one is no loss. */
const ignored = new Set(['_org', 'objectId', 'objectType', 'code', 'tier']);
const ownCopay = 'planCostShares.copay';

/** Links, remarks, and other fields that affect no price, rank, or filter of a quote. All others are assumed to. */
const unquoted = [
  /^(?:documents|linkedPlanServices|birthCost|diabetesCost|fractureCost)\b/,
  /^attributes\.(?!(?:hsaEligible|referralRequired|designType|dentalOnly|variant|hiosPlanId)$)/,
  /^benefits\.(?:text|exclusions|notes)$/,
  /\.otherTiers\b/,
];

export const isQuoted = (field: string): boolean => !unquoted.some((pattern) => pattern.test(field));

/** Properties whose keys are ages, counties, or family tiers, rather than field names. */
const tables = new Set(['prices', 'tobaccoPrices', 'familyPrices', 'zipCodes']);

/** A node in the tree of field paths. Joining and looking up each path anew would take most of a comparison's time. */
interface Field {
  readonly path: string;
  readonly inner: Map<string, Field>;
  values: unknown[] | undefined;
}

const toField = (path: string): Field => ({ path, inner: new Map(), values: undefined });

function enter({ path, inner }: Field, name: string): Field {
  const known = inner.get(name);
  if (known !== undefined) return known;
  const field = toField(path === '' ? name : `${path}.${name}`);
  inner.set(name, field);
  return field;
}

/**
 * Returns a flat list `[owner, value, owner, value, …]` for each field. An owner is, for example, the service or rating
 * area that the value belongs to.
 *
 * @param isCompared if false, only the field names matter, so one value of each is enough
 */
function listValues({ benefits = [], premiums = [], ...plan }: ComparedPlan, isCompared = true) {
  const fields = new Map<string, unknown[]>();
  const needsValues = ({ values }: Field) => isCompared || values === undefined;
  function add(field: Field, owner: unknown, value: unknown): void {
    if (value === undefined || value === false) return;
    if (typeof value !== 'object' || value === null) {
      if (!needsValues(field) || field.path === ownCopay) return;
      field.values ??= getOrAdd(fields, field.path, () => []);
      field.values.push(owner, value);
    } else if (Array.isArray(value))
      for (const item of value) add(item?.tier === undefined ? field : enter(field, item.tier), owner, item);
    else addMembers(field, owner, value as Record<string, unknown>);
  }
  function addMembers(outer: Field, owner: unknown, members: Record<string, unknown>): void {
    for (const name in members) {
      if (ignored.has(name)) continue;
      // Skips custom fields, which are private. The type check spares an attribute or a document that is named
      // `custom`.
      if (name === 'custom' && typeof members[name] === 'object') continue;
      const field = enter(outer, name);
      if (!tables.has(name)) add(field, owner, members[name]);
      else if (needsValues(field))
        for (const [key, each] of Object.entries(members[name] ?? {})) add(field, key, each);
    }
  }
  const root = toField('');
  add(root, '', plan);
  for (const premium of premiums) {
    add(enter(root, 'premiums'), '', premium.ratingArea);
    add(enter(root, 'premiums'), premium.ratingArea, premium);
  }
  for (const benefit of benefits) {
    const service = benefit.code ?? benefit.name;
    add(enter(root, 'benefits'), '', service);
    getOrAdd(fields, `benefits[${service}]`, () => []).push('', true);
    add(enter(root, 'benefits'), service, benefit);
  }
  return fields;
}

/**
 * Tallies a plan variant that exists in both versions. Returns the fields that differ.
 *
 * @param planId the same for all variants of a plan
 */
export function tallyFields(tallies: Tallies, planId: string, before: ComparedPlan, after: ComparedPlan) {
  const old = listValues(before, after !== before);
  for (const field of old.keys()) openTally(tallies, field).had++;
  if (after === before) return [];
  const now = listValues(after);
  const findOutcome = (field: string) => {
    const [from = [], to = []] = [old.get(field), now.get(field)];
    if (to.length < from.length / 2) return 'lost';
    if (from.length === 0 && to.length > 0) return 'gained';
    return from.length === to.length && from.every((value, at) => value === to[at]) ? undefined : 'changed';
  };
  // If a whole list is lost or gained, the fields inside it, such as `benefits.copay`, are not reported separately.
  const replaced = ['benefits', 'premiums'].filter((list) => (findOutcome(list) ?? 'changed') !== 'changed');
  const differing: string[] = [];
  for (const field of new Set([...old.keys(), ...now.keys()])) {
    const tally = openTally(tallies, field);
    const outcome = findOutcome(field);
    if (outcome === undefined || replaced.some((list) => field !== list && field.startsWith(list))) continue;
    tally[outcome]++;
    if (outcome === 'lost') tally.losers.add(planId);
    differing.push(field);
  }
  return differing;
}

export function sumTallies(all: Iterable<Tallies>): Tallies {
  const sums: Tallies = new Map();
  for (const tallies of all) {
    for (const [field, tally] of tallies) {
      const sum = openTally(sums, field);
      for (const name of ['had', 'lost', 'gained', 'changed'] as const) sum[name] += tally[name];
      for (const planId of tally.losers) sum.losers.add(planId);
    }
  }
  return sums;
}
