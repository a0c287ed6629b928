export type { Facet, FacetValue } from '../../../../../src/es/lists/facets.ts';
export * from '../../../../../src/es/lists/plans.ts';
