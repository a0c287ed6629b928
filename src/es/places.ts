import type { Query } from './client.ts';

/** Matches plans that are sold in a county or in a part of it. */
export const soldIn = (county: string): Query => ({
  nested: {
    path: 'premiums',
    query: {
      bool: {
        should: [{ term: { 'premiums.places': county } }, { prefix: { 'premiums.places': `${county}/` } }],
      },
    },
    // An index that is about to be rebuilt may lack the field.
    ignore_unmapped: true,
  },
});
