/**
 * Other names that people use for an insurer, by a pattern for the name in its official filings. Many Blue Cross
 * licensees file under another brand. These names are in the search index, so a change here needs an index rebuild.
 */
export const otherNames: readonly (readonly [filed: RegExp, names: string])[] = [
  [
    /blue|bcbs|anthem|carefirst|excellus|health advantage|highmark|hmo louisiana|hmsa|premera|regence|wellmark/i,
    'BCBS Blue Cross Blue Shield BlueCross and BlueShield Cruz Azul',
  ],
  [/united ?health|\buhc\b/i, 'UHC United Health Care'],
];

/** Returns an insurer's other names, and its short name with the state's code, as in BCBSTX. */
export const listOtherNames = (issuer: string, state: string): string[] =>
  otherNames.flatMap(([filed, names]) =>
    filed.test(issuer) ? [names, `${names.split(' ', 1)} ${state}`] : [],
  );
