/**
 * What differs by state, for each year of coverage. To record a change, add it to its own year: renewals still compare with
 * the earlier ones. Limits are percentages of the poverty line.
 */

/** Includes the five points that Medicaid disregards. */
type MedicaidLimits = readonly [
  underOne: number,
  oneToFive: number,
  sixToEighteen: number,
  nineteenAndTwenty: number | undefined,
  adult: number | undefined,
  pregnant: number,
];

/** For parents and other relatives who care for a dependent child (42 CFR 435.110). */
export interface ParentLimit {
  /** A child is dependent until this age. Students of 18 count in more states, but a request does not name them. */
  readonly childAgeLimit: number;
  /** Includes the five points that Medicaid disregards. */
  readonly percent: number;
  /** Dollars a month on top of `percent`, for households of 1 to 8. A larger one has at least the last amount. */
  readonly monthly?: readonly number[];
  /** Takes the place of `monthly` for two parents. */
  readonly monthlyForTwo?: readonly number[];
}

export interface StateLaw {
  /** Medicaid and CHIP. The territories are missing because they have no premium tax credit. */
  readonly medicaid: Readonly<Record<string, MedicaidLimits>>;
  /** The states that cover parents, but no other adults. */
  readonly parents: Readonly<Record<string, ParentLimit>>;
  /** Programs that take the place of Marketplace plans (42 USC 18051). The first limit that has not ended applies. */
  readonly basicHealth: Readonly<
    Record<string, readonly { readonly limit: number; readonly validTo?: string }[]>
  >;
  /** The states that add subsidies of their own to the federal ones. */
  readonly withOwnSubsidies: readonly string[];
}

/** A low income alone does not qualify. */
const none = undefined;

/**
 * The figures are from PolicyEngine US (August 2026), which collects them from CMS and KFF. Each row first names the sources
 * that confirm it, and then what differs:
 *
 * - CMS: "Medicaid, CHIP, and BHP Eligibility Levels" on Medicaid.gov, as of December 1, 2023, plus the five points. It has
 *   every column.
 * - KFF: the income eligibility limits in State Health Facts, as of January 2026, read in a third party's transcription. It
 *   has adults, and only the highest limits for children and for pregnancy. Being newer, it outranks CMS.
 *
 * The limit for pregnancy includes CHIP for pregnant women, but not CHIP from conception, which enrolls the unborn child.
 * KFF includes both.
 */
const medicaid2025: StateLaw['medicaid'] = {
  AK: [208, 208, 208, 138, 138, 230], // KFF. CMS has 205 for pregnancy.
  AL: [317, 317, 317, none, none, 146], // CMS. KFF has 317 from conception.
  AR: [216, 216, 216, 138, 138, 214], // CMS, KFF
  AZ: [230, 230, 230, 138, 138, 161], // KFF. CMS has 205 for children.
  CA: [266, 266, 266, 138, 138, 213], // CMS, which has 322 for some children. KFF has 322 from conception.
  CO: [265, 265, 265, 138, 138, 265], // CMS, KFF
  CT: [323, 323, 323, 138, 138, 263], // CMS, KFF
  DC: [324, 324, 324, 221, 215, 324], // CMS
  DE: [217, 217, 217, 138, 138, 217], // CMS, KFF
  FL: [211, 215, 215, 29, none, 196], // CMS, KFF. PolicyEngine has 215 for infants, but CHIP starts at age 1.
  GA: [252, 252, 252, none, none, 225], // CMS. KFF has 100 for adults, under a waiver that requires work.
  HI: [313, 313, 313, 138, 138, 196], // CMS, KFF
  IA: [307, 307, 307, 138, 138, 220], // KFF, Senate File 2251 of 2024. CMS has the earlier 380. No second source for infants.
  ID: [190, 190, 190, 138, 138, 138], // CMS, KFF
  IL: [318, 318, 318, 138, 138, 213], // CMS, KFF
  IN: [255, 255, 255, 138, 138, 213], // CMS, KFF
  KS: [255, 255, 255, none, none, 171], // CMS, KFF
  KY: [218, 218, 218, 138, 138, 218], // CMS, KFF
  LA: [255, 255, 255, 138, 138, 138], // CMS. KFF has 214 from conception.
  MA: [305, 305, 305, 155, 138, 205], // CMS, KFF
  MD: [322, 322, 322, 138, 138, 264], // CMS, KFF
  ME: [305, 305, 305, 305, 138, 214], // CMS, KFF
  MI: [217, 217, 217, 138, 138, 200], // CMS, KFF
  MN: [288, 280, 280, 138, 138, 283], // CMS, KFF
  MO: [305, 305, 305, 138, 138, 305], // CMS, KFF
  MS: [214, 214, 214, none, none, 199], // CMS, KFF
  MT: [266, 266, 266, 138, 138, 162], // CMS, KFF
  NC: [216, 216, 216, 138, 138, 201], // CMS, KFF
  ND: [205, 205, 205, 138, 138, 175], // KFF. CMS has 175 for children.
  NE: [218, 218, 218, 138, 138, 199], // CMS. KFF has 202 from conception.
  NH: [323, 323, 323, 138, 138, 201], // CMS, KFF
  NJ: [355, 355, 355, 138, 138, 205], // CMS, KFF
  NM: [305, 305, 245, 138, 138, 255], // CMS, KFF
  NV: [205, 205, 205, 138, 138, 190], // KFF, until the rise in July 2025. CMS has 165 for pregnancy.
  NY: [405, 405, 405, 138, 138, 223], // CMS, KFF
  OH: [211, 211, 211, 138, 138, 205], // CMS, KFF
  OK: [210, 210, 210, 138, 138, 210], // CMS, KFF
  OR: [305, 305, 305, 138, 138, 190], // CMS, KFF
  PA: [319, 319, 319, 138, 138, 220], // CMS, KFF
  RI: [266, 266, 266, 138, 138, 258], // CMS, KFF
  SC: [213, 213, 213, none, none, 199], // CMS, KFF
  SD: [209, 209, 209, 138, 138, 138], // CMS, KFF
  TN: [255, 255, 255, none, none, 255], // KFF, whose 255 for pregnancy may be from conception. CMS has 200.
  TX: [206, 206, 206, none, none, 203], // CMS. KFF has 207 from conception.
  UT: [205, 205, 205, 138, 138, 144], // CMS, KFF
  VA: [205, 205, 205, 138, 138, 205], // CMS, KFF
  VT: [317, 317, 317, 138, 138, 213], // CMS, KFF
  WA: [317, 317, 317, 138, 138, 215], // KFF. CMS has 198 for pregnancy.
  WI: [306, 306, 306, 100, 100, 306], // CMS, KFF
  WV: [305, 305, 305, 138, 138, 305], // CMS, KFF
  WY: [205, 205, 205, none, none, 159], // CMS, KFF
};

/**
 * Each row names the state's own source, as PolicyEngine US and other public reports quoted it in 2026. KFF's limits for a
 * family of three (2025) agree within a point, except in Georgia, where it has the waiver that requires work. The ages are
 * from PolicyEngine alone. The dollar amounts do not rise with the poverty line. Wisconsin's limit is that of all adults.
 */
const parents: StateLaw['parents'] = {
  // Alabama Medicaid, Income Limits for 2026
  AL: { childAgeLimit: 19, percent: 18 },
  // ESS Policy Manual, Appendix A-7: the standard plus the standard disregard
  FL: { childAgeLimit: 18, percent: 5, monthly: [289, 387, 486, 585, 684, 783, 882, 981] },
  // DFCS Medicaid manual, 2162 and Appendix A2. From five people on: its "plus 5%" column, less the five points of 2025.
  GA: { childAgeLimit: 19, percent: 5, monthly: [310, 457, 551, 653, 752, 826, 903, 970] },
  // Kansas Family Medical Assistance Manual, 2211.01
  KS: { childAgeLimit: 19, percent: 38 },
  // Eligibility manual, Appendix A-3: the limits of 2025 and 2026, less each year's five points
  MS: { childAgeLimit: 18, percent: 5, monthly: [227, 306, 384, 462, 541, 619, 697, 775] },
  // SCDHHS, Medicaid Eligibility Programs, March 2026. CMS and MACPAC have 95, from a waiver that never took effect.
  SC: { childAgeLimit: 18, percent: 67 },
  // TennCare, Eligibility Reference Guide: 100, plus the five points. PolicyEngine omits them.
  TN: { childAgeLimit: 18, percent: 105 },
  // Texas Works Handbook, C-131.2. No second source for two parents, except in a family of three.
  TX: {
    childAgeLimit: 18,
    percent: 5,
    monthly: [103, 196, 230, 277, 310, 356, 389, 441],
    monthlyForTwo: [0, 161, 251, 285, 332, 367, 412, 447],
  },
  // Department of Health, Medicaid Income Requirements. No second source from five people on.
  WY: { childAgeLimit: 18, percent: 5, monthly: [529, 737, 873, 999, 1192, 1327, 1515, 1644] },
};

/**
 * The programs are MinnesotaCare, New York's Essential Plan and Oregon's OHP Bridge. New York went beyond the federal 200%
 * under a waiver (42 USC 18052).
 */
export const states2025: StateLaw = {
  medicaid: medicaid2025,
  parents,
  basicHealth: { MN: [{ limit: 200 }], NY: [{ limit: 250 }], OR: [{ limit: 200 }] },
  withOwnSubsidies: ['CA', 'CO', 'CT', 'MA', 'MD', 'NJ', 'NM', 'VT', 'WA'],
};

/** DC moves adults above 138% from Medicaid to its Healthy DC Plan, and New York's waiver ends in the middle of the year. */
export const states2026: StateLaw = {
  ...states2025,
  medicaid: {
    ...medicaid2025,
    DC: [324, 324, 324, 221, 138, 324], // KFF. No second source that ages 19 and 20 keep their limit.
    NV: [205, 205, 205, 138, 138, 205], // KFF
  },
  basicHealth: {
    ...states2025.basicHealth,
    DC: [{ limit: 200 }],
    NY: [{ limit: 250, validTo: '2026-06-30' }, { limit: 200 }],
  },
};

export const states2027: StateLaw = {
  ...states2026,
  withOwnSubsidies: [...states2026.withOwnSubsidies, 'RI', 'VA'],
};
