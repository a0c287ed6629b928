/** Puts the hits of a search into the trees of their plans. It knows no relation by name. */
import { identifyPlan } from '../../../packages/planbase-client/organization.ts';
import { count } from '../../../src/lib/count.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { type IndexedNode, listNodes, type TreeNode } from '../../../src/plan/document/tree.ts';
import type { components } from '../../../src/routes/generated/types.ts';
import { readNamedFields } from './named-fields.ts';

export type SearchResult = components['schemas']['SearchResult'];
type SearchHit = components['schemas']['SearchHit'];

export type Mark = 'Hit' | 'Inner hit';

export interface PlanHits {
  readonly planId: string;
  /** Undefined if the hits do not say whose plan it is. */
  readonly org: string | undefined;
  /** The ETag of the plan as it was indexed. */
  readonly etag: string;
  /** By the ID of the object. */
  readonly marks: ReadonlyMap<string, Mark>;
}

const listInner = ({ innerHits = {} }: SearchHit): SearchHit[] =>
  Object.values(innerHits).flatMap(({ hits }) => hits.flatMap((hit) => [hit, ...listInner(hit)]));

/** Returns the plans in the order of their first hits. */
export function groupHits({ hits }: SearchResult): PlanHits[] {
  return [...groupBy(hits, ({ planId, _org }) => identifyPlan({ _org, objectId: planId })).values()].map(
    (own) => ({
      planId: own[0]?.planId ?? '',
      org: own[0]?._org,
      etag: own[0]?.etag ?? '',
      marks: new Map([
        ...own.flatMap(listInner).map(({ objectId }): [string, Mark] => [objectId, 'Inner hit']),
        ...own.map(({ objectId }): [string, Mark] => [objectId, 'Hit']),
      ]),
    }),
  );
}

/** Such as `2 hits in 1 plan`, or `10 of 4,200 hits, in 7 plans`. */
export function countHits(result: SearchResult): string {
  const { hits, total } = result;
  const plans = `in ${count(groupHits(result).length, 'plan')}`;
  if (total === undefined || (total.relation === 'eq' && total.value === hits.length))
    return hits.length === 0 ? 'No hits' : `${count(hits.length, 'hit')} ${plans}`;
  const all = `${total.relation === 'gte' ? 'at least ' : ''}${count(total.value, 'hit')}`;
  return hits.length === 0 ? `0 of ${all}` : `${hits.length} of ${all}, ${plans}`;
}

export interface Branch extends IndexedNode {
  readonly mark: Mark | undefined;
  readonly children: readonly Branch[];
  /** The children that have no hit in them and are too many to show, by relation. */
  readonly folded: ReadonlyMap<string, readonly Branch[]>;
}

/** More children of one relation without hits become one line. */
const maxUnfolded = 2;

const hasHit = ({ mark, children }: Branch): boolean => mark !== undefined || children.some(hasHit);

/** Returns the plan's tree, as a list with its root, and the IDs of hits that the plan no longer has. */
export function placeHits(
  tree: TreeNode,
  plan: unknown,
  marks: PlanHits['marks'],
  named: readonly string[] = [],
) {
  const nodes = listNodes(tree, plan);
  const byParent = groupBy(nodes, ({ parentId }) => parentId);
  const toBranch = (node: IndexedNode): Branch => {
    const all = (byParent.get(node.id) ?? []).map(toBranch);
    const quiet = groupBy(
      all.filter((child) => !hasHit(child)),
      ({ relation }) => relation,
    );
    const folded = new Map([...quiet].filter(([, group]) => group.length > maxUnfolded));
    const children = all.filter((child) => hasHit(child) || !folded.has(child.relation));
    const fields = { ...readNamedFields(plan, node.pointer, named), ...node.fields };
    return { ...node, fields, mark: marks.get(node.id), children, folded };
  };
  const ids = new Set(nodes.map(({ id }) => id));
  return {
    roots: (byParent.get(undefined) ?? []).map(toBranch),
    gone: [...marks.keys()].filter((id) => !ids.has(id)),
  };
}
