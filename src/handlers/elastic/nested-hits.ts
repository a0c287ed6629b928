/** Converts the inner hits of joins to the shape of `nested` inner hits, with content from the stored plan. */
import { tree } from '../../es/generated/tree.ts';
import type { RawHit, RawHits } from '../../es/search-documents.ts';
import { isObject, type JsonObject } from '../../lib/json/value.ts';
import type { TreeNode } from '../../plan/document/tree.ts';
import { nextStepMark } from '../compiler/inner-hits.ts';
import { withScore } from '../compiler/results.ts';
import type { InnerHits } from './place.ts';
import type { PlanSearch } from './request.ts';
import { indexName } from './search-lines.ts';
import { type Selection, select, selectWithin } from './selection.ts';

/** A property, and the position in it, which is 0 if it is not a list. */
interface Step {
  readonly field: string;
  readonly offset: number;
}

/** An object of a plan, and its path from the plan. */
interface Located {
  readonly object: JsonObject;
  readonly steps: readonly Step[];
}

/** What all inner hits of one plan share. */
interface Within {
  readonly search: PlanSearch;
  readonly planId: string;
  readonly objectsById: ReadonlyMap<unknown, Located>;
}

/** @param plan the plan at the revision of the hit and of all its inner hits */
export function toInnerHits(search: PlanSearch, hit: RawHit, plan: JsonObject): object | undefined {
  if (hit.inner_hits === undefined) return undefined;
  const objectsById = new Map(locateObjects(tree, { object: plan, steps: [] }));
  return convertLists({ search, planId: hit._id, objectsById }, hit.inner_hits);
}

function* locateObjects(node: TreeNode, located: Located): Generator<[unknown, Located]> {
  yield [located.object[node.id], located];
  for (const { property: field, node: child } of node.children) {
    for (const [offset, object] of [located.object[field]].flat().entries())
      if (isObject(object))
        yield* locateObjects(child, { object, steps: [...located.steps, { field, offset }] });
  }
}

function convertLists(within: Within, lists: NonNullable<RawHit['inner_hits']>): object {
  const entries = Object.entries(lists).map(([sentName, { hits: found }]) => {
    const options = within.search.innerHits.get(sentName);
    if (options === undefined) throw new Error('the index returned inner hits that were not requested');
    const hits = listLastSteps(within.search, found, sentName).flatMap(
      (hit) => convertHit(within, options, hit) ?? [],
    );
    const [first] = hits;
    // Without a sort, the first hit is the best one.
    const maxScore = first !== undefined && first.sort === undefined ? first._score : null;
    return [options.name, { hits: { total: found.total, max_score: maxScore, hits } }];
  });
  return Object.fromEntries(entries);
}

/** For a path with several steps, returns only the inner hits of the last step: see `compileNestedHits`. */
function listLastSteps(search: PlanSearch, { hits }: RawHits, name: string): RawHit[] {
  const { inner } = search.compilation;
  const nextName = name + nextStepMark;
  if (!inner.has(nextName)) return hits.map((hit) => withScore(hit, inner.get(name) ?? {}));
  return hits
    .flatMap((hit) => listLastSteps(search, hit.inner_hits?.[nextName]?.hits ?? { hits: [] }, nextName))
    .sort((one, other) => (other._score ?? 0) - (one._score ?? 0));
}

/**
 * Returns undefined for an object that the plan does not have. That happens only if something other than Planbase has
 * written to the index.
 */
function convertHit(within: Within, { selection, sort }: InnerHits, hit: RawHit) {
  const located = within.objectsById.get(hit._id);
  if (located === undefined) return undefined;
  const path = located.steps.map(({ field }) => field).join('.');
  const highlights = Object.entries(hit.highlight ?? {}).map(([field, texts]) => [`${path}.${field}`, texts]);
  return {
    _index: indexName,
    _id: within.planId,
    _nested: toNestedIdentity(located.steps),
    _score: sort.isScored ? hit._score : null,
    _source: selection && selectAt(located, selection),
    sort: sort.readValues(hit.sort),
    highlight: hit.highlight && Object.fromEntries(highlights),
    inner_hits: hit.inner_hits && convertLists(within, hit.inner_hits),
  };
}

const toNestedIdentity = ([first, ...rest]: readonly Step[]): object | undefined =>
  first && { ...first, _nested: toNestedIdentity(rest) };

/** The paths in the `_source` of inner hits begin at the plan. So descend to the object before applying them. */
function selectAt({ object, steps }: Located, selection: Selection): JsonObject {
  let inner: Selection | undefined = selection;
  for (const { field } of steps) inner = inner && selectWithin(inner, field);
  return inner === undefined ? {} : select(object, inner);
}
