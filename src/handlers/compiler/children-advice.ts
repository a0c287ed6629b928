/**
 * `POST /v1/search` finds objects of every kind, and a plan's child objects, such as its services, never have a plan's
 * fields. So children match a `must_not` on such a field, fill its bucket for missing values, and follow the plans that
 * are sorted by it. Elasticsearch does the same on this index, so the results stand, and the response only adds advice.
 */
import { tree } from '../../es/generated/tree.ts';
import { listValues, type Part, splitBool } from './clause-parts.ts';
import { type Advice, member, type Schemas } from './compilation.ts';
import { listFields } from './fields.ts';
import type { Clause } from './kinds.ts';
import { findInnerRelation, readField } from './path-aggregations.ts';
import { findSelected, intersect, listHolders, listPossible, type Relations } from './possible-relations.ts';
import { readCriterion } from './result-options.ts';

const plan = tree.relation;

/** @param hits the relations (kinds of objects) that can be hits, whatever the query is */
export function adviseOnChildren(request: Schemas['SearchRequest'], hits: Relations): Advice[] {
  const { query = { match_all: {} }, sort = [], size, aggs = {} } = request;
  if (!mixesPlans(hits) || requiresIds(query)) return [];
  const found = narrow(hits, query);
  if (!mixesPlans(found)) return [];
  const sorted = sort.findIndex((criterion) => isOnlyPlans(listHolders(readCriterion(criterion)[0], plan)));
  return [
    ...checkExclusions({ clause: query, at: '/query' }, hits),
    ...(sorted >= 0 && size !== 0 ? [toAdvice(`/sort/${sorted}`, 'lists')] : []),
    ...checkBuckets(aggs, '/aggs', found),
  ];
}

const isOnlyPlans = (relations: Relations) =>
  relations.length > 0 && relations.every((each) => each === plan);
const mixesPlans = (relations: Relations) => relations.includes(plan) && !isOnlyPlans(relations);
const narrow = (relations: Relations, clause: Clause) => intersect(relations, listPossible(clause, plan));

/** Whether a clause requires certain IDs. Its author knows whether those are plans, and needs no advice. */
function requiresIds(clause: Clause): boolean {
  if (clause.bool) return splitBool(clause.bool, '').required.some((part) => requiresIds(part.clause));
  const [field = ''] = listFields(clause);
  return clause.ids !== undefined || (['_id', tree.id].includes(field) && listValues(clause).length > 0);
}

function checkExclusions({ clause, at }: Part, outer: Relations): Advice[] {
  const relations = narrow(outer, clause);
  if (clause.bool === undefined || !mixesPlans(relations)) return [];
  const { required, choices, minChoices, excluded } = splitBool(clause.bool, member(at, 'bool'));
  // A search that explicitly excludes plans is meant to find children.
  if (excluded.some((part) => findSelected(part.clause)?.includes(plan))) return [];
  const ofPlans = excluded.find((part) => isOnlyPlans(listPossible(part.clause, plan)));
  if (ofPlans !== undefined) return [toAdvice(ofPlans.at, 'lets through')];
  return [...required, ...(minChoices > 0 ? choices : [])].flatMap((part) =>
    checkExclusions(part, relations),
  );
}

function checkBuckets(all: Schemas['SearchAggregations'], within: string, relations: Relations): Advice[] {
  if (!mixesPlans(relations)) return [];
  return Object.entries(all).flatMap(([name, given]) => {
    const { filter, terms, aggs = {} } = given;
    const at = member(within, name);
    const checkInner = (inner: Relations) => checkBuckets(aggs, member(at, 'aggs'), inner);
    if (findInnerRelation(given, undefined) !== undefined) return [];
    if (filter) {
      const own = checkExclusions({ clause: filter, at: member(at, 'filter') }, relations);
      return [...own, ...checkInner(narrow(relations, filter))];
    }
    const holders = listHolders(readField(given) ?? '', plan);
    if (terms?.missing === undefined) return checkInner(intersect(relations, holders));
    return isOnlyPlans(holders) ? [toAdvice(`${at}/terms/missing`, 'counts')] : checkInner(relations);
  });
}

const toAdvice = (pointer: string, verb: string): Advice => ({
  pointer,
  detail: `is about plans, but also ${verb} their children; to get only plans, require the relation plan, or use POST /v1/elastic/plans/_search`,
  isMisplaced: false,
});
