/** The fields that 1.3.0 did not index. An index of that version would answer searches for them as if no plan had any. */

/** Those of the contract. The copies of `own-amounts.ts` are new, too. */
export const newFields: readonly string[] = [
  'notes',
  'exclusions',
  'per',
  'freeVisits',
  'copayVisits',
  'maxCopayDays',
  'maxCoinsurance',
  'isExcludedFromOutOfPocketLimit',
];
