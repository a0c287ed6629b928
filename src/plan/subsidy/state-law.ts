/**
 * What differs by state, for each year of coverage. To record a change, add it to its own year: renewals still compare with
 * the earlier ones. Limits are percentages of the poverty line.
 */

/** Includes the five points that Medicaid disregards. The higher limits of some states for parents are not included. */
type MedicaidLimits = readonly [
  underOne: number,
  oneToFive: number,
  sixToEighteen: number,
  nineteenAndTwenty: number | undefined,
  adult: number | undefined,
  pregnant: number,
];

export interface StateLaw {
  /** Medicaid and CHIP. The territories are missing because they have no premium tax credit. */
  readonly medicaid: Readonly<Record<string, MedicaidLimits>>;
  /** Programs that take the place of Marketplace plans (42 USC 18051). The first limit that has not ended applies. */
  readonly basicHealth: Readonly<
    Record<string, readonly { readonly limit: number; readonly validTo?: string }[]>
  >;
  /** The states that add subsidies of their own to the federal ones. */
  readonly withOwnSubsidies: readonly string[];
}

/** A low income alone does not qualify. */
const none = undefined;

/** The eligibility levels of CMS and KFF, as collected by PolicyEngine US in August 2026. */
const medicaid2025: StateLaw['medicaid'] = {
  AK: [208, 208, 208, 138, 138, 230],
  AL: [317, 317, 317, none, none, 146],
  AR: [216, 216, 216, 138, 138, 214],
  AZ: [230, 230, 230, 138, 138, 161],
  CA: [266, 266, 266, 138, 138, 213],
  CO: [265, 265, 265, 138, 138, 265],
  CT: [323, 323, 323, 138, 138, 263],
  DC: [324, 324, 324, 221, 215, 324],
  DE: [217, 217, 217, 138, 138, 217],
  FL: [215, 215, 215, 29, none, 196],
  GA: [252, 252, 252, none, none, 225],
  HI: [313, 313, 313, 138, 138, 196],
  IA: [307, 307, 307, 138, 138, 380],
  ID: [190, 190, 190, 138, 138, 138],
  IL: [318, 318, 318, 138, 138, 213],
  IN: [255, 255, 255, 138, 138, 213],
  KS: [255, 255, 255, none, none, 171],
  KY: [218, 218, 218, 138, 138, 218],
  LA: [255, 255, 255, 138, 138, 138],
  MA: [305, 305, 305, 155, 138, 205],
  MD: [322, 322, 322, 138, 138, 264],
  ME: [305, 305, 305, 305, 138, 214],
  MI: [217, 217, 217, 138, 138, 200],
  MN: [288, 280, 280, 138, 138, 283],
  MO: [305, 305, 305, 138, 138, 305],
  MS: [214, 214, 214, none, none, 199],
  MT: [266, 266, 266, 138, 138, 162],
  NC: [216, 216, 216, 138, 138, 201],
  ND: [205, 205, 205, 138, 138, 175],
  NE: [218, 218, 218, 138, 138, 199],
  NH: [323, 323, 323, 138, 138, 201],
  NJ: [355, 355, 355, 138, 138, 205],
  NM: [305, 305, 245, 138, 138, 255],
  NV: [205, 205, 205, 138, 138, 190],
  NY: [405, 405, 405, 138, 138, 223],
  OH: [211, 211, 211, 138, 138, 205],
  OK: [210, 210, 210, 138, 138, 210],
  OR: [305, 305, 305, 138, 138, 190],
  PA: [319, 319, 319, 138, 138, 220],
  RI: [266, 266, 266, 138, 138, 258],
  SC: [213, 213, 213, none, none, 199],
  SD: [209, 209, 209, 138, 138, 138],
  TN: [255, 255, 255, none, none, 255],
  TX: [206, 206, 206, none, none, 203],
  UT: [205, 205, 205, 138, 138, 144],
  VA: [205, 205, 205, 138, 138, 205],
  VT: [317, 317, 317, 138, 138, 213],
  WA: [317, 317, 317, 138, 138, 215],
  WI: [306, 306, 306, 100, 100, 306],
  WV: [305, 305, 305, 138, 138, 305],
  WY: [205, 205, 205, none, none, 159],
};

/**
 * The programs are MinnesotaCare, New York's Essential Plan and Oregon's OHP Bridge. New York went beyond the federal 200%
 * under a waiver (42 USC 18052).
 */
export const states2025: StateLaw = {
  medicaid: medicaid2025,
  basicHealth: { MN: [{ limit: 200 }], NY: [{ limit: 250 }], OR: [{ limit: 200 }] },
  withOwnSubsidies: ['CA', 'CO', 'CT', 'MA', 'MD', 'NJ', 'NM', 'VT', 'WA'],
};

/** DC moves adults above 138% from Medicaid to its Healthy DC Plan, and New York's waiver ends in the middle of the year. */
export const states2026: StateLaw = {
  ...states2025,
  medicaid: {
    ...medicaid2025,
    DC: [324, 324, 324, 221, 138, 324],
    NV: [205, 205, 205, 138, 138, 205],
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
