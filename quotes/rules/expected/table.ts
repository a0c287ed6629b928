/** The figures of the expected cost. quotes/docs/rules/expected-cost.md explains them. */
import { type Dated, findInForceOrFirst } from '../../../src/plan/dated.ts';
import type { tableServices } from './services.ts';

/** Every table has this many kinds of year, from no care to about $100,000. */
export const kindCount = 12;

/** Merged from the continuance table for silver plans in CMS's Actuarial Value Calculator. */
export interface CostTable {
  /** The year of the calculator, and so of the dollars. */
  readonly priceYear: number;
  /** By how much prices grow in a year. Assumed. */
  readonly priceGrowth: number;
  /** The share of CMS's population with at most each kind of year. The last kind has the rest. */
  readonly cumulativeShares: readonly number[];
  /** In dollars, for each kind of year but the first, which has no care: all spending on a service, and the price of one use. */
  readonly careByService: Readonly<
    Record<
      (typeof tableServices)[number],
      { readonly spending: readonly number[]; readonly prices: readonly number[] }
    >
  >;
}

export const costTables: Dated<CostTable> = {
  2026: {
    priceYear: 2026,
    priceGrowth: 1.06,
    cumulativeShares: [0.1037, 0.258, 0.4137, 0.5714, 0.6939, 0.7767, 0.8316, 0.869, 0.8981, 0.9349, 0.9669],
    careByService: {
      'emergency-room': {
        spending: [0, 6, 40, 166, 424, 752, 1116, 1469, 1938, 2779, 3585],
        prices: [0, 590, 1000, 1600, 2300, 3000, 3700, 4300, 5100, 6100, 6600],
      },
      'hospital-stay': {
        spending: [0, 0, 0, 1, 7, 43, 167, 601, 2245, 6557, 24394],
        prices: [0, 0, 0, 1700, 2400, 3200, 5500, 9100, 14000, 22000, 42000],
      },
      'primary-care': {
        spending: [20, 88, 167, 240, 303, 359, 424, 520, 661, 985, 1502],
        prices: [69, 120, 140, 160, 170, 190, 200, 220, 270, 350, 370],
      },
      specialist: {
        spending: [24, 107, 230, 429, 653, 880, 1108, 1400, 1904, 2800, 3497],
        prices: [83, 130, 150, 170, 190, 220, 240, 250, 260, 320, 390],
      },
      'mental-health-outpatient': {
        spending: [6, 49, 116, 235, 412, 610, 730, 740, 684, 855, 1424],
        prices: [54, 77, 94, 110, 120, 120, 130, 140, 150, 180, 250],
      },
      imaging: {
        spending: [0, 2, 14, 59, 145, 249, 347, 448, 541, 667, 1129],
        prices: [0, 250, 360, 460, 560, 640, 710, 760, 810, 830, 700],
      },
      'speech-therapy': {
        spending: [0, 0, 1, 2, 6, 12, 15, 17, 22, 30, 66],
        prices: [0, 0, 90, 100, 110, 120, 130, 130, 150, 160, 160],
      },
      'physical-therapy': {
        spending: [1, 6, 21, 64, 131, 196, 253, 306, 413, 891, 1688],
        prices: [25, 39, 43, 47, 51, 55, 60, 65, 74, 120, 230],
      },
      'preventive-care': {
        spending: [69, 154, 276, 387, 520, 640, 670, 635, 562, 657, 1306],
        prices: [47, 56, 66, 84, 120, 150, 170, 170, 170, 170, 230],
      },
      laboratory: {
        spending: [8, 51, 119, 196, 267, 344, 413, 483, 557, 708, 1377],
        prices: [20, 25, 32, 38, 43, 49, 52, 54, 57, 61, 57],
      },
      'x-ray': {
        spending: [2, 24, 89, 186, 283, 371, 451, 528, 608, 769, 1533],
        prices: [53, 110, 160, 190, 230, 260, 290, 310, 330, 340, 450],
      },
      'skilled-nursing': {
        spending: [0, 0, 0, 0, 0, 0, 0, 1, 2, 10, 222],
        prices: [0, 0, 0, 0, 0, 0, 0, 4300, 6800, 8400, 14000],
      },
      'outpatient-facility': {
        spending: [4, 9, 21, 57, 160, 393, 802, 1501, 2849, 5788, 16368],
        prices: [50, 75, 99, 150, 220, 310, 400, 490, 610, 810, 730],
      },
      'outpatient-surgeon': {
        spending: [25, 83, 125, 186, 274, 397, 555, 771, 1174, 2158, 7935],
        prices: [69, 100, 100, 110, 130, 160, 200, 250, 340, 510, 840],
      },
      'generic-drugs': {
        spending: [27, 93, 190, 317, 421, 503, 598, 681, 764, 791, 974],
        prices: [14, 22, 28, 37, 42, 45, 45, 46, 48, 45, 44],
      },
      'preferred-brand-drugs': {
        spending: [5, 7, 22, 68, 185, 438, 1006, 1663, 2718, 4232, 5934],
        prices: [46, 68, 110, 190, 310, 470, 660, 790, 990, 1300, 2100],
      },
      'non-preferred-brand-drugs': {
        spending: [1, 4, 17, 69, 192, 410, 639, 913, 1299, 2326, 4460],
        prices: [42, 66, 120, 230, 340, 440, 550, 660, 850, 1300, 2200],
      },
      'specialty-drugs': {
        spending: [0, 0, 1, 2, 8, 27, 73, 147, 362, 1847, 25920],
        prices: [0, 0, 52, 130, 310, 630, 870, 1200, 1800, 3700, 8600],
      },
    },
  },
};

export const findCostTable = (planYear: number): CostTable => findInForceOrFirst(costTables, planYear);

// The rest is the model itself, which is the same in all years.

/** For how many days a stay of unknown length pays a daily copay. Assumed. */
export const daysPerStay = 1.6;

/** The ages at which each group but the last ends. */
export const ageGroupEnds = [18, 35, 45, 55];

/**
 * For each level of past use and age group: the shift and spread, in log odds, that turn `cumulativeShares` into the group's
 * own. They are fitted to the next year's spending of privately insured people under 65 in AHRQ's Medical Expenditure Panel
 * Survey (public use files HC-233, HC-243 and HC-251).
 */
export const shiftsByUse = {
  unknown: [
    [-0.35, 0.75],
    [-0.5, 1.1],
    [-0.2, 1.05],
    [0.25, 1.05],
    [0.65, 1.0],
  ],
  low: [
    [-0.8, 0.75],
    [-1.5, 1.05],
    [-1.25, 1.0],
    [-1.15, 1.0],
    [-1.05, 1.0],
  ],
  medium: [
    [0.0, 0.6],
    [0.05, 0.8],
    [0.15, 0.9],
    [0.45, 0.8],
    [0.45, 0.75],
  ],
  high: [
    [1.05, 0.7],
    [1.1, 0.8],
    [1.0, 0.85],
    [1.45, 0.8],
    [1.55, 0.9],
  ],
} as const;

/** What a plan of each level is assumed to charge, after the deductible, for a service without a stated price. */
export const usualCoinsurance: Readonly<Record<string, number>> = {
  catastrophic: 0,
  bronze: 0.5,
  silver: 0.4,
  // The variants Silver 87 and Silver 94.
  '05': 0.3,
  '06': 0.25,
  gold: 0.25,
  platinum: 0.1,
};
