/** The fields that 1.3.0 did not index. An index of that version would answer searches for them as if no plan had any. */

/** The contract's fields that are indexed since 1.4.0. That version also added the fields of `own-amounts.ts`. */
export const fieldsSince14: readonly string[] = [
  'notes',
  'exclusions',
  'per',
  'freeVisits',
  'copayVisits',
  'maxCopayDays',
  'maxCoinsurance',
  'isExcludedFromOutOfPocketLimit',
];
