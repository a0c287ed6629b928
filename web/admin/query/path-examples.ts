/** Searches that name fields by their paths in a plan's JSON. Each finds the sample plan. */
import type { PlanSearchRequest } from '../../../packages/planbase-client/plan-search-request.ts';

interface PathExample {
  readonly title: string;
  readonly clauses: string;
  readonly search: PlanSearchRequest;
}

export const pathExamples: readonly PathExample[] = [
  {
    title: 'Plans by their deductible',
    clauses: 'path + sort',
    search: {
      query: { range: { 'planCostShares.deductible': { lte: 2000 } } },
      sort: [{ 'planCostShares.deductible': 'desc' }],
    },
  },
  {
    title: 'Plans with a well baby service',
    clauses: 'path into a list',
    search: { query: { match_phrase: { 'linkedPlanServices.linkedService.name': 'well baby' } } },
  },
  {
    title: 'Plans with a physical for $0',
    clauses: 'paths + nested',
    search: {
      query: {
        nested: {
          path: 'linkedPlanServices',
          query: {
            bool: {
              must: [
                { match: { 'linkedPlanServices.linkedService.name': 'physical' } },
                { term: { 'linkedPlanServices.planserviceCostShares.copay': 0 } },
              ],
            },
          },
          inner_hits: {},
        },
      },
    },
  },
];
