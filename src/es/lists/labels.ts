/** Which values a filter on a label accepts. The index, lists from memory, and facets all follow this. */
import { toMetal } from '../../plan/kind.ts';
import type { Query } from '../client.ts';
import { anyOf, isCheapPattern } from './clauses.ts';

/** Fields of which a filter lists the accepted values. */
export const labels = ['planType', 'state', 'market', 'metalLevel', 'issuer'] as const;
export type Label = (typeof labels)[number];

/** The maximum length of labels. Elasticsearch cannot ignore the case of a thousand letters. */
const maxFolded = 255;

export const ignoresCase = (value: string) => value.length <= maxFolded && isCheapPattern(value);

const listAccepted = (field: string, wanted: string): string[] =>
  field === 'metalLevel' && toKey(wanted) === 'bronze' ? [wanted, 'Expanded Bronze'] : [wanted];

/** Matches a value whatever the case of its letters from A to Z; that of a long attribute counts. */
export function hasLabel(field: string, wanted: string): Query {
  const values = listAccepted(field, wanted);
  return anyOf(
    values.map((value) => ({ term: { [field]: { value, case_insensitive: ignoresCase(value) } } })),
  );
}

/** Returns a test that accepts the labels that `hasLabel` matches for any of these values. */
export function toLabelTest(field: Label, wanted: readonly string[]): (label: string | undefined) => boolean {
  const keys = new Set(wanted.flatMap((value) => listAccepted(field, value)).map(toKey));
  // Hundreds of plans have only a few labels between them.
  const known = new Map<string, boolean>();
  return (label) => {
    if (label === undefined) return false;
    const isAccepted = known.get(label) ?? keys.has(toKey(label));
    known.set(label, isAccepted);
    return isAccepted;
  };
}

/** Returns the values of a filter that list a plan with this label. */
export function listFiltersFor(field: string, label: string): string[] {
  const isExpanded = field === 'metalLevel' && toMetal(label) === 'bronze' && toKey(label) !== 'bronze';
  return isExpanded ? [label, 'Bronze'] : [label];
}

/** Returns the same text for all spellings that `hasLabel` takes for one value. */
export const toKey = (value: string): string =>
  ignoresCase(value) ? value.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase()) : value;
