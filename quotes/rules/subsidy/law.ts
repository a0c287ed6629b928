/**
 * The figures behind the premium tax credit, as of December 25, 2026. Add each new year when it is published; a year that
 * is missing gets no credit, rather than an extrapolated one.
 */
import { type StateLaw, states2025, states2026, states2027 } from './state-law.ts';

/** Percentages of income are in basis points: 996 is 9.96%. */
export interface YearLaw {
  /** For the credit and Basic Health Programs: the guidelines of the year before (26 CFR 1.36B-1(h)). */
  readonly poverty: PovertyGuidelines;
  /** For Medicaid and CHIP: those of the year itself, once they are published (42 CFR 435.4). */
  readonly medicaidPoverty: PovertyGuidelines;
  readonly states: StateLaw;
  readonly bandsSource: string;
  /** Between two percentages of the poverty line, the applicable percentage rises evenly from `initial` to `final`. */
  readonly bands: readonly Band[];
  /** Whether the credit ends above 400% of the poverty line. */
  readonly hasIncomeCap: boolean;
  /** The most that an employer's offer may cost an employee and still be affordable. */
  readonly affordability: number;
  /** The most dollars that can go into an HSA, in the years in which every bronze plan allows one (26 USC 223(c)(2)(H)). */
  readonly hsaDeposit?: { readonly selfOnly: number; readonly family: number };
}

/** Dollars a year, for the first person and for each further one. */
export type PovertyGuidelines = { readonly source: string } & Readonly<
  Record<'contiguous' | 'AK' | 'HI', { readonly first: number; readonly further: number }>
>;

interface Band {
  readonly from: number;
  readonly to: number;
  readonly initial: number;
  readonly final: number;
}

/** By year of coverage. */
export type Law = Readonly<Record<number, YearLaw>>;

const guidelines2024: PovertyGuidelines = {
  source: 'HHS poverty guidelines for 2024, 89 FR 2961',
  contiguous: { first: 15060, further: 5380 },
  AK: { first: 18810, further: 6730 },
  HI: { first: 17310, further: 6190 },
};

const guidelines2025: PovertyGuidelines = {
  source: 'HHS poverty guidelines for 2025, 90 FR 5917',
  contiguous: { first: 15650, further: 5500 },
  AK: { first: 19550, further: 6880 },
  HI: { first: 17990, further: 6330 },
};

const guidelines2026: PovertyGuidelines = {
  source: 'HHS poverty guidelines for 2026, 91 FR 1797',
  contiguous: { first: 15960, further: 5680 },
  AK: { first: 19950, further: 7100 },
  HI: { first: 18360, further: 6530 },
};

export const law: Law = {
  2025: {
    poverty: guidelines2024,
    medicaidPoverty: guidelines2025,
    states: states2025,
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
    poverty: guidelines2025,
    medicaidPoverty: guidelines2026,
    states: states2026,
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
    // Rev. Proc. 2025-19
    hsaDeposit: { selfOnly: 4400, family: 8750 },
  },
  2027: {
    poverty: guidelines2026,
    // The guidelines for 2027 are due in January 2027.
    medicaidPoverty: guidelines2026,
    states: states2027,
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
    // Rev. Proc. 2026-24
    hsaDeposit: { selfOnly: 4500, family: 9000 },
  },
};
