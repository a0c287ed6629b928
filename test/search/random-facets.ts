/** Random aggregations that move between plans and their benefits. Some need more than the copies of benefits have. */
import type { Random } from '../../workshop/chaos/random.ts';
import { amounts, codes, orgs } from './random-joins.ts';

export function makeBenefitFilter(random: Random, depth = 2): object {
  const { chance, pick } = random;
  if (depth > 0 && chance(0.4)) {
    const clauses = [makeBenefitFilter(random, depth - 1), makeBenefitFilter(random, depth - 1)];
    return { bool: { [pick(['must', 'filter', 'should', 'must_not'])]: clauses } };
  }
  return pick<object>([
    { match_all: {} },
    { term: { code: pick(codes) } },
    { terms: { code: [pick(codes), pick(codes)] } },
    { prefix: { code: 'spec' } },
    { term: { covered: chance(0.5) } },
    { range: { copay: { [pick(['gt', 'lte'])]: pick(amounts) } } },
    { exists: { field: pick(['coinsurance', 'objectId', 'notes']) } },
    { term: pick<object>([{ _org: pick(orgs) }, { relation: pick(['benefit', 'plan']) }]) },
  ]);
}

export function makeFacets(random: Random): object {
  const { chance, pick } = random;
  type Make = (depth: number) => object;
  const inner = (make: Make, depth: number) =>
    depth > 0 && { aggs: { first: make(depth - 1), ...(chance(0.3) && { second: make(depth - 1) }) } };

  const ofPlans: Make = (depth) => {
    if (chance(0.6)) return { children: { type: 'benefit' }, ...inner(ofBenefits, depth) };
    const own = pick<object>([
      { terms: { field: 'planType', size: 3 } },
      { filter: { has_child: { type: 'benefit', query: makeBenefitFilter(random) } } },
    ]);
    return chance(0.1) ? { children: { type: 'planCostShare' } } : { ...own, ...inner(ofPlans, depth) };
  };

  const ofBenefits: Make = (depth) => {
    if (chance(0.25)) return { parent: { type: 'benefit' }, ...inner(ofPlans, depth) };
    // Sums of whole numbers do not depend on their order.
    if (chance(0.3))
      return { [pick(['stats', 'sum', 'max', 'cardinality', 'value_count'])]: { field: 'freeVisits' } };
    const own = pick<object>([
      { terms: { field: pick(['code', 'covered', 'copay', 'name.keyword']), size: 2 } },
      { terms: { field: 'code', missing: 'none' } },
      { range: { field: 'copay', ranges: [{ to: 50 }, { from: 2 }] } },
      { filter: makeBenefitFilter(random) },
    ]);
    return { ...own, ...inner(ofBenefits, depth) };
  };

  return { facet: ofPlans(random.integer(1, 4)) };
}
