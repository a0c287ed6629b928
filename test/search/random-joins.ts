/** Random plans and joins. Both follow the generated tree, so they include any child type that the contract gains. */
import { properties } from '../../src/es/generated/mapping.ts';
import { tree } from '../../src/es/generated/tree.ts';
import type { TreeNode } from '../../src/plan/document/tree.ts';
import type { Random } from '../../workshop/chaos/random.ts';

export const orgs = ['a.example', 'b.example', 'c.example'];
export const codes = ['specialist', 'specialist-child', 'generic-drugs'];
export const amounts = [0, 0.1, 2, 30, 30.000_000_000_000_004, 50, 1e300];

/** Few values, so that conditions often match. Some are beyond today's contract, but not beyond a later one. */
const valuesByType: Readonly<Record<string, readonly unknown[]>> = {
  double: [...amounts, -1, -2.5],
  integer: [-1, 0, 2026],
  boolean: [true, true, false],
  keyword: ['no', 'first', 'no first', `${'x'.repeat(300)}a`, `${'x'.repeat(300)}b`],
  text: ['Office visit', 'Home visit'],
  date: ['2026-01-01'],
};

const types = new Map<string, string>(Object.entries(properties).map(([field, { type }]) => [field, type]));

const pickValue = (random: Random, field: string) =>
  random.pick(field === 'code' ? codes : (valuesByType[types.get(field) ?? ''] ?? []));

const repeat = <Item>(count: number, make: (at: number) => Item) =>
  Array.from({ length: count }, (_, at) => make(at));

/** Returns a plan, or another object with its children. Values may be missing, and codes may repeat. */
export function makeObject(random: Random, _org: string, objectId: string, node = tree): object {
  const fields = node.fields
    .filter((field) => field === 'planType' || random.chance(field === 'coinsurance' ? 0.3 : 0.8))
    .map((field) => [field, pickValue(random, field)]);
  const children = node.children.map(({ property, list, node: child }) => {
    const make = (at: number) => makeObject(random, _org, `${objectId}-${child.relation}${at}`, child);
    return [property, list ? repeat(random.integer(0, 4), make) : make(0)];
  });
  return { ...Object.fromEntries([...fields, ...children]), _org, objectId, objectType: node.relation };
}

/** Returns the body of a search. */
export function makeSearch(random: Random, planIds: readonly string[]): object {
  const { chance, pick, integer } = random;
  const highlight = { fields: { name: {}, planName: {} } };
  let innerHitsLeft = 2;

  function makeLeaf(node: TreeNode): object {
    if (chance(0.15)) {
      return pick<object>([
        { match_all: {} },
        { term: { _org: pick(orgs) } },
        { term: { planId: pick(planIds) } },
        { term: { relation: pick([node.relation, 'plan']) } },
        { term: { state: 'no' } },
        { exists: { field: 'objectId' } },
      ]);
    }
    const own = node.fields.filter((field) => !['_org', 'objectId', 'objectType'].includes(field));
    const field = own.length > 0 ? pick(own) : 'copay';
    const value = () => pickValue(random, field);
    if (types.get(field) === 'text') return { match: { [field]: 'office' } };
    if (types.get(field) === 'double' && chance(0.6)) {
      const bounds = pick([['gt'], ['gte'], ['lt'], ['lte'], ['gt', 'lte'], ['gte', 'lt']]);
      return { range: { [field]: Object.fromEntries(bounds.map((bound) => [bound, value()])) } };
    }
    return pick<object>([
      { exists: { field } },
      { term: { [field]: value() } },
      { terms: { [field]: repeat(integer(1, 3), value) } },
    ]);
  }

  function makeBool(make: () => object): object {
    const occurrences = repeat(integer(1, 2), () => pick(['must', 'filter', 'should', 'should', 'must_not']));
    return {
      bool: {
        ...Object.fromEntries(occurrences.map((name) => [name, repeat(integer(0, 2), make)])),
        ...(chance(0.15) && { minimum_should_match: integer(0, 2) }),
        ...(chance(0.2) && { boost: 3 }),
      },
    };
  }

  /** @param path the relation of the objects that the clause is about, and then its ancestors */
  function makeClause(path: readonly TreeNode[], depth: number, mayHaveInnerHits: boolean): object {
    const [node = tree, ...ancestors] = path;
    if (depth === 0) return makeLeaf(node);
    if (chance(0.35)) return makeBool(() => makeClause(path, depth - 1, mayHaveInnerHits));
    const hasInnerHits = mayHaveInnerHits && chance(0.3) && innerHitsLeft-- > 0;
    const options = hasInnerHits && { inner_hits: { name: `inner${innerHitsLeft}`, size: 2, highlight } };
    if (ancestors[0] !== undefined && chance(0.15)) {
      const query = makeClause(ancestors, depth - 1, hasInnerHits);
      return { has_parent: { parent_type: ancestors[0].relation, query, ...options } };
    }
    if (node.children.length === 0 || chance(0.1)) return makeLeaf(node);
    const child = pick(node.children).node;
    const make = () => makeClause([child, ...path], depth - 1, hasInnerHits);
    const query =
      child.fields.includes('code') && chance(0.7)
        ? { bool: { filter: [{ term: { code: pick(codes) } }, ...repeat(integer(0, 2), make)] } }
        : make();
    const rare = [
      { boost: 2 },
      { boost: 0.5 },
      { score_mode: 'sum' },
      { min_children: 2 },
      { max_children: 1 },
    ];
    return { has_child: { type: child.relation, query, ...options, ...(chance(0.25) && pick(rare)) } };
  }

  function makeChildrenOfIds(): object {
    const values = repeat(integer(1, 8), () => pick(planIds) + pick(['', '-linkedPlanService0']));
    const byId = pick<object>([
      { ids: { values } },
      { terms: { objectId: values } },
      { term: { _id: values[0] } },
    ]);
    const query = chance(0.3) ? { bool: { must: [byId, makeLeaf(tree)] } } : byId;
    const options = pick([{}, {}, { boost: 2 }, { score: true }, { inner_hits: {} }]);
    return { has_parent: { parent_type: pick(['plan', 'linkedPlanService']), query, ...options } };
  }

  const makeFilter = () => ({ filter: makeClause([tree], 2, false) });
  return {
    query: chance(0.1) ? makeChildrenOfIds() : makeClause([tree], 4, true),
    ...(chance(0.2) && { highlight }),
    ...(chance(0.2) && { sort: [{ planYear: 'desc' }, '_score'] }),
    ...(chance(0.3) && {
      aggs: { some: makeFilter(), types: { terms: { field: 'planType' }, aggs: { some: makeFilter() } } },
    }),
  };
}
