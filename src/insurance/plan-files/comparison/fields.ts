/** Counts the plans that keep, change, gain, or lose each field. It knows no list of fields, so it misses none. */
import type { Plan } from '../../../plan/types.ts';
import { getOrAdd } from '../cms/values.ts';

/** A plan, with anything that identifies its insurer's drug lists. */
export type ComparedPlan = Plan & { readonly drugLists?: string | undefined };

/** All numbers count plan variants. */
export interface Tally {
  had: number;
  /** Those that keep less than half of their values, such as 3 of 40 copays. */
  lost: number;
  gained: number;
  changed: number;
  /** The plans of the variants in `lost`. */
  readonly losers: Set<string>;
}

/** By field, such as `benefits.copay`. */
export type Tallies = Map<string, Tally>;

export const openTally = (tallies: Tallies, field: string): Tally =>
  getOrAdd(tallies, field, () => ({ had: 0, lost: 0, gained: 0, changed: 0, losers: new Set<string>() }));

/** IDs, and the highest copay, which follows from the benefits. */
const ignored = new Set(['_org', 'objectId', 'objectType', 'code', 'tier']);
const derived = 'planCostShares.copay';

/** Links, remarks, and other fields that change no price, rank, or filter of a quote. Any field not named here does. */
const unquoted = [
  /^(?:documents|linkedPlanServices|birthCost|diabetesCost|fractureCost)\b/,
  /^attributes\.(?!(?:hsaEligible|referralRequired|designType|dentalOnly|variant|hiosPlanId)$)/,
  /^benefits\.(?:text|exclusions|notes)$/,
  /\.otherTiers\b/,
];

export const isQuoted = (field: string): boolean => !unquoted.some((pattern) => pattern.test(field));

/** Their keys are ages, counties, or family tiers, not fields. */
const tables = new Set(['prices', 'tobaccoPrices', 'familyPrices', 'zipCodes']);

/**
 * Returns the values of each field, each after the service or rating area that it belongs to.
 *
 * @param isCompared if not, only the fields matter, so one value of each table is enough
 */
function listValues({ benefits = [], premiums = [], ...plan }: ComparedPlan, isCompared = true) {
  const fields = new Map<string, unknown[]>();
  // A map must flatten and hash each new text, so a path is joined only once.
  const paths = new Map<string, Map<string, string>>();
  function add(field: string, owner: unknown, value: unknown): void {
    if (value === undefined || value === false || field === derived) return;
    if (typeof value !== 'object' || value === null) getOrAdd(fields, field, () => []).push(owner, value);
    else if (Array.isArray(value))
      for (const item of value) add(item?.tier === undefined ? field : `${field}.${item.tier}`, owner, item);
    else {
      const joined = getOrAdd(paths, field, () => new Map<string, string>());
      for (const name in value) {
        if (ignored.has(name)) continue;
        const inner = (value as Record<string, unknown>)[name];
        const path = getOrAdd(joined, name, () => (field === '' ? name : `${field}.${name}`));
        if (!tables.has(name)) add(path, owner, inner);
        else if (isCompared || !fields.has(path))
          for (const [key, each] of Object.entries(inner ?? {})) add(path, key, each);
      }
    }
  }
  add('', '', plan);
  for (const premium of premiums) {
    add('premiums', '', premium.ratingArea);
    add('premiums', premium.ratingArea, premium);
  }
  for (const benefit of benefits) {
    const service = benefit.code ?? benefit.name;
    add('benefits', '', service);
    add(`benefits[${service}]`, '', true);
    add('benefits', service, benefit);
  }
  return fields;
}

/**
 * Counts one plan variant that stays. Returns the fields that differ.
 *
 * @param planId the same for all variants of a plan
 */
export function tallyFields(tallies: Tallies, planId: string, before: ComparedPlan, after: ComparedPlan) {
  const old = listValues(before, after !== before);
  const now = after === before ? old : listValues(after);
  const findOutcome = (field: string) => {
    const [from = [], to = []] = [old.get(field), now.get(field)];
    if (to.length < from.length / 2) return 'lost';
    if (from.length === 0 && to.length > 0) return 'gained';
    return from.length === to.length && from.every((value, at) => value === to[at]) ? undefined : 'changed';
  };
  // A plan that loses its benefits also loses its copays, which need not be said.
  const replaced = ['benefits', 'premiums'].filter((list) => (findOutcome(list) ?? 'changed') !== 'changed');
  const differing: string[] = [];
  for (const field of new Set([...old.keys(), ...now.keys()])) {
    const tally = openTally(tallies, field);
    if (old.has(field)) tally.had++;
    const outcome = old === now ? undefined : findOutcome(field);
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
