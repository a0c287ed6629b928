/**
 * A list's filters cannot exclude a value. So a negation such as "not gold", or a bound on metal levels or years such
 * as "before 2027", becomes a filter for all remaining values.
 */
import { maxSpellings } from '../lists/facets.ts';
import { toLabelTest } from '../lists/labels.ts';
import {
  type Conditions,
  type ListedFilter,
  listedFilters,
  type Meaning,
  type Vocabulary,
} from './phrase.ts';

/**
 * The contract's `maxItems` in `PhraseConditions`. Only `issuer` may have more values.
 */
const maxValues = 32;

/** Whether a parsed phrase gives one filter, other than `issuer`, more than the 32 values that a response can list. */
export const hasTooManyValues = (meaning: Meaning): boolean =>
  listedFilters.some((name) => name !== 'issuer' && (readValues(meaning, name)?.length ?? 0) > maxValues);

/** Returns the values that a parsed phrase asks for or allows; undefined if it is not about this filter. */
export const readValues = ({ filter, allowed }: Meaning, name: ListedFilter): readonly string[] | undefined =>
  allowed?.[name] ?? filter?.conditions[name]?.map(String);

function toTest(name: ListedFilter, values: readonly string[]): (value: string) => boolean {
  return name === 'planYear' ? (year) => values.includes(year) : toLabelTest(name, values);
}

/** Returns the other values that plans have; undefined if no filter can list exactly those. */
export function listOthers(
  name: ListedFilter,
  excluded: readonly string[],
  vocabulary: Vocabulary,
): string[] | undefined {
  const all = vocabulary.values[name] ?? [];
  if (all.length >= maxSpellings) return undefined;
  const isExcluded = toTest(name, excluded);
  const others = all.filter((value) => !isExcluded(value));
  // Give up if a remaining value also matches an excluded one, as a filter for Bronze matches Expanded Bronze.
  return all.filter(isExcluded).some(toTest(name, others)) ? undefined : others;
}

/** Narrows conditions to the values that every negation and bound allows. That may leave a filter without any value. */
export function applyAllowed(conditions: Conditions, meanings: readonly Meaning[]): Conditions {
  const narrowed: Record<string, unknown> = { ...conditions };
  for (const name of listedFilters) {
    const lists = meanings.flatMap(({ allowed }) => (allowed?.[name] ? [allowed[name]] : []));
    if (lists.length === 0) continue;
    if (conditions[name]) lists.unshift(conditions[name].map(String));
    const tests = lists.map((values) => toTest(name, values));
    const left = [...new Set(lists.flat())].filter((value) => tests.every((accepts) => accepts(value)));
    narrowed[name] = name === 'planYear' ? left.map(Number) : left;
  }
  return narrowed;
}
