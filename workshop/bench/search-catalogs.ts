/** The plans and the searches of the benchmark `search`. */
import type { Plan } from '../../src/plan/types.ts';
import { planNumber } from '../../test/support/plans.ts';
import { federal } from './federal-market.ts';
import { listNamedPlans } from './named-plans.ts';

export interface Shape {
  readonly name: string;
  /** Returns a query, or the parameters of a list, for copays of at most this amount. */
  readonly toRequest: (copay: number) => object | string;
  /** Returns the query of `toRequest`, written with paths. */
  readonly toPathQuery?: (copay: number) => object;
  /** How many searches run at once. Default: one. */
  readonly clients?: number;
  /** Whether a plan is written before each search. The write itself is not measured. */
  readonly followsWrite?: true;
}

export interface Catalog {
  readonly name: string;
  /** Returns a function for each plan, because the country's plans would fill the memory. */
  readonly listPlans: () => (() => Plan)[];
  readonly shapes: readonly Shape[];
}

const atMost = (lte: number) => ({ range: { copay: { lte } } });
const allOf = (...filter: object[]) => ({ bool: { filter } });
const hasChild = (type: string, query: object, options = {}) => ({ has_child: { type, query, ...options } });
const hasBenefit = (code: string, copay: number, options = {}) =>
  hasChild('benefit', allOf({ term: { code } }, atMost(copay)), options);

function makeSmallPlan(number: number): Plan {
  const plan = planNumber(`n${number}`);
  const linkedPlanServices = plan.linkedPlanServices.map((service, at) => ({
    ...service,
    planserviceCostShares: { ...service.planserviceCostShares, copay: ((number + 7 * at) % 30) * 5 },
  }));
  // The example is read from JSON, whose type has no literals.
  return { ...plan, linkedPlanServices } as Plan;
}

const twoLevels: Shape = {
  name: 'a join over two levels',
  toRequest: (copay) => hasChild('linkedPlanService', hasChild('planserviceCostShare', atMost(copay))),
  toPathQuery: (lte) => ({ range: { 'linkedPlanServices.planserviceCostShares.copay': { lte } } }),
};

const oneBenefit: Shape = {
  name: 'one benefit',
  toRequest: (copay) => hasBenefit('specialist', copay),
  toPathQuery: (lte) => ({
    nested: {
      path: 'benefits',
      query: allOf({ term: { 'benefits.code': 'specialist' } }, { range: { 'benefits.copay': { lte } } }),
    },
  }),
};

const withEightClients = (shape: Shape): Shape => ({
  ...shape,
  name: `${shape.name}, eight clients`,
  clients: 8,
});
const listLargePlans = () => listNamedPlans().map((make) => () => make(federal.benefits));

export const catalogs: readonly Catalog[] = [
  {
    name: 'small',
    listPlans: () => Array.from({ length: 1_000 }, (_, number) => () => makeSmallPlan(number)),
    shapes: [twoLevels, withEightClients(twoLevels)],
  },
  {
    name: 'large',
    listPlans: () => listLargePlans().slice(0, 6_000),
    shapes: [oneBenefit, withEightClients(oneBenefit)],
  },
  {
    name: 'country',
    listPlans: listLargePlans,
    shapes: [
      oneBenefit,
      {
        name: 'two benefits',
        toRequest: (copay) => allOf(hasBenefit('specialist', copay), hasBenefit('primary-care', copay)),
      },
      { name: 'with inner hits', toRequest: (copay) => hasBenefit('specialist', copay, { inner_hits: {} }) },
      {
        name: "a list by a service's copay and deductible",
        toRequest: (copay) =>
          `service=specialist&serviceCopayMax=${copay}&serviceDeductibleMax=${50 * copay}`,
      },
      { name: 'one benefit, the same search repeated', toRequest: () => hasBenefit('specialist', 50) },
      {
        name: 'one benefit, after each write',
        toRequest: (copay) => hasBenefit('specialist', copay),
        followsWrite: true,
      },
    ],
  },
];
