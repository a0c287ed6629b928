/**
 * The figures behind the premium tax credit, as of December 25, 2026. Add each new year when it is published; a year that
 * is missing gets no credit, rather than an extrapolated one.
 */

/** Percentages of income are in basis points: 996 is 9.96%. */
export interface YearLaw {
  readonly povertySource: string;
  /** Dollars a year, for the first person and for each further one. */
  readonly poverty: Readonly<
    Record<'contiguous' | 'AK' | 'HI', { readonly first: number; readonly further: number }>
  >;
  readonly bandsSource: string;
  /** Between two percentages of the poverty line, the applicable percentage rises evenly from `initial` to `final`. */
  readonly bands: readonly Band[];
  /** Whether the credit ends above 400% of the poverty line. */
  readonly hasIncomeCap: boolean;
  /** The most that an employer's offer may cost an employee and still be affordable. */
  readonly affordability: number;
}

interface Band {
  readonly from: number;
  readonly to: number;
  readonly initial: number;
  readonly final: number;
}

/** By year of coverage. */
export type Law = Readonly<Record<number, YearLaw>>;

export const law: Law = {
  2025: {
    povertySource: 'HHS poverty guidelines for 2024, 89 FR 2961',
    poverty: {
      contiguous: { first: 15060, further: 5380 },
      AK: { first: 18810, further: 6730 },
      HI: { first: 17310, further: 6190 },
    },
    bandsSource: '26 USC 36B(b)(3)(A)(iii)',
    bands: [
      { from: 0, to: 150, initial: 0, final: 0 },
      { from: 150, to: 200, initial: 0, final: 200 },
      { from: 200, to: 250, initial: 200, final: 400 },
      { from: 250, to: 300, initial: 400, final: 600 },
      { from: 300, to: 400, initial: 600, final: 850 },
    ],
    hasIncomeCap: false,
    affordability: 902,
  },
  2026: {
    povertySource: 'HHS poverty guidelines for 2025, 90 FR 5917',
    poverty: {
      contiguous: { first: 15650, further: 5500 },
      AK: { first: 19550, further: 6880 },
      HI: { first: 17990, further: 6330 },
    },
    bandsSource: 'Rev. Proc. 2025-25, section 3',
    bands: [
      { from: 0, to: 133, initial: 210, final: 210 },
      { from: 133, to: 150, initial: 314, final: 419 },
      { from: 150, to: 200, initial: 419, final: 660 },
      { from: 200, to: 250, initial: 660, final: 844 },
      { from: 250, to: 300, initial: 844, final: 996 },
      { from: 300, to: 400, initial: 996, final: 996 },
    ],
    hasIncomeCap: true,
    affordability: 996,
  },
  2027: {
    povertySource: 'HHS poverty guidelines for 2026, 91 FR 1797',
    poverty: {
      contiguous: { first: 15960, further: 5680 },
      AK: { first: 19950, further: 7100 },
      HI: { first: 18360, further: 6530 },
    },
    bandsSource: 'Rev. Proc. 2026-26, section 3',
    bands: [
      { from: 0, to: 133, initial: 215, final: 215 },
      { from: 133, to: 150, initial: 323, final: 430 },
      { from: 150, to: 200, initial: 430, final: 678 },
      { from: 200, to: 250, initial: 678, final: 866 },
      { from: 250, to: 300, initial: 866, final: 1022 },
      { from: 300, to: 400, initial: 1022, final: 1022 },
    ],
    hasIncomeCap: true,
    affordability: 1022,
  },
};

/*
 * Income limits of public programs, as percentages of the poverty line, including the five points that Medicaid
 * disregards. From CMS, "Medicaid, CHIP, and BHP Eligibility Levels" as of December 1, 2023. Later changes (children in AZ
 * and ND, adults in DC, the programs of DC and OR) are from secondary sources. Higher limits for infants, pregnancy and
 * parents are not included, nor is New York's temporary limit of 250%.
 */

/** Medicaid or CHIP at ages 6 to 18. The territories are missing because they have no premium tax credit. */
export const childLimits: Readonly<Record<string, number>> = {
  AK: 208,
  AL: 317,
  AR: 216,
  AZ: 230,
  CA: 266,
  CO: 265,
  CT: 323,
  DC: 324,
  DE: 217,
  FL: 215,
  GA: 252,
  HI: 313,
  IA: 307,
  ID: 190,
  IL: 318,
  IN: 255,
  KS: 255,
  KY: 218,
  LA: 255,
  MA: 305,
  MD: 322,
  ME: 305,
  MI: 217,
  MN: 280,
  MO: 305,
  MS: 214,
  MT: 266,
  NC: 216,
  ND: 205,
  NE: 218,
  NH: 323,
  NJ: 355,
  NM: 245,
  NV: 205,
  NY: 405,
  OH: 211,
  OK: 210,
  OR: 305,
  PA: 319,
  RI: 266,
  SC: 213,
  SD: 209,
  TN: 255,
  TX: 206,
  UT: 205,
  VA: 205,
  VT: 317,
  WA: 317,
  WI: 306,
  WV: 305,
  WY: 205,
};

const statesWithoutExpansion = ['AL', 'FL', 'GA', 'KS', 'MS', 'SC', 'TN', 'TX', 'WY'];

/** Medicaid for adults; undefined where a low income alone does not qualify. */
export function findAdultLimit(state: string): number | undefined {
  if (statesWithoutExpansion.includes(state)) return undefined;
  return state === 'WI' ? 100 : 138;
}

/** Basic Health Programs and the like, which take the place of Marketplace plans. */
export const stateProgramLimits: Readonly<Record<string, number>> = { DC: 200, MN: 200, NY: 200, OR: 200 };

export const statesWithOwnSubsidies: readonly string[] = [
  'CA',
  'CO',
  'CT',
  'MA',
  'MD',
  'NJ',
  'NM',
  'VT',
  'WA',
];
