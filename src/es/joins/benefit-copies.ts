/**
 * Benefits are child documents of their plan, which searches reach by a join. A join in an aggregation visits every
 * child in the index, and a sort cannot join at all. So a plan's document has a nested document for each benefit, with
 * its numbers, booleans, and keywords. Lucene keeps those right beside the plan.
 */
import type { estypes } from '@elastic/elasticsearch';
import type { FieldValue, IndexedNode } from '../../plan/document/tree.ts';
import type { Query } from '../client.ts';
import { joinField, properties } from '../generated/mapping.ts';
import { tree } from '../generated/tree.ts';
import { mapBool, readOnlyValue } from './read-clauses.ts';
import { copiedFields } from './tokens.ts';

export const copiedRelation = 'benefit';
export const copiesPath = 'benefitCopies';

const benefit = tree.children.find(({ node }) => node.relation === copiedRelation)?.node;
const fields = new Set(benefit?.fields.filter((field) => copiedFields.has(field)));

const selectCopied = <Value>(all: Readonly<Record<string, Value>>) =>
  Object.fromEntries(Object.entries(all).filter(([field]) => fields.has(field)));

export const copiesMapping = {
  // Unknown fields are ignored, because a later version may write benefits with more fields here during its rebuild.
  [copiesPath]: { type: 'nested', dynamic: false, properties: selectCopied(properties) },
} as const;

/** @param nodes a plan and its objects as they are indexed, so that copies and documents leave out the same values */
export function copyBenefits(nodes: readonly IndexedNode[]): object {
  const copies = nodes
    .filter(({ relation }) => relation === copiedRelation)
    .map((node) => selectCopied(node.fields));
  return copies.length > 0 ? { [copiesPath]: copies } : {};
}

/** Returns the name of a benefit's field in the copies; undefined if they lack it. */
export const findCopy = (field = ''): string | undefined =>
  fields.has(field) ? `${copiesPath}.${field}` : undefined;

/**
 * Returns a filter that matches the copies of the benefits that a clause matches; undefined if they cannot express it.
 *
 * @param org the organization to which the search restricts its plans, if any
 */
export function toCopyFilter(clause: Query, org?: FieldValue): Query | undefined {
  const { bool, constant_score, exists, match_all, match_none, term, terms, range, prefix } = clause;
  if (match_all || match_none) return clause;
  if (bool) return mapBool(bool, (inner) => toCopyFilter(inner, org));
  if (constant_score?.filter) return toCopyFilter(constant_score.filter, org);
  const isOfOrg = org !== undefined && readOnlyValue(clause, '_org') === org;
  if (isOfOrg || exists?.field === tree.id || readOnlyValue(clause, joinField) === copiedRelation)
    return { match_all: {} };
  const [name, options] = Object.entries(term ?? terms ?? range ?? prefix ?? {})[0] ?? [];
  const field = findCopy(exists?.field ?? name);
  if (field === undefined) return undefined;
  return exists ? { exists: { field } } : { [`${Object.keys(clause)[0]}`]: { [field]: options } };
}

/**
 * Returns the options that sort plans by a field of their children; undefined if the copies cannot express it.
 *
 * @param filter selects the children, as the query of a `has_child` does, but without a clause on their organization
 */
export function toCopySort(
  relation: string,
  field: string,
  filter: Query = { match_all: {} },
): { field: string; nested: estypes.NestedSortValue } | undefined {
  const [copy, copyFilter] = [findCopy(field), toCopyFilter(filter)];
  if (relation !== copiedRelation || copy === undefined || copyFilter === undefined) return undefined;
  return { field: copy, nested: { path: copiesPath, filter: copyFilter } };
}
