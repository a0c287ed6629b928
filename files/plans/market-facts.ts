/** What CMS's files say about a market besides its plans. `declarations.ts` turns it into requests. */

import type { StatedPlan } from './stated-plan.ts';

export type MarketFact = Listing | ZipCounties | Renewals;

/** All plans that CMS files list for a state and year, including those that could not be read. */
export interface Listing {
  readonly kind: 'listing';
  readonly state: string;
  readonly planYear: number;
  readonly plans: readonly ListedPlan[];
  /** False if a row has no readable plan ID. */
  readonly isComplete: boolean;
  /**
   * One function for each plan, which converts it early, so that the market can be compared before anything is written.
   */
  readonly readers: readonly (() => StatedPlan)[];
}

export interface ListedPlan {
  readonly objectId: string;
  /**
   * How the plan enters the calculation of tax credits; undefined if it does not. If an unreadable cell leaves that
   * open, the plan is assumed to count.
   */
  readonly benchmark: 'silver' | 'dental' | undefined;
  /** The counties of its service area. Undefined for the whole state, and if they are not known. */
  readonly counties: readonly string[] | undefined;
}

/** The FIPS codes of the counties of each ZIP code in a state, the one with the most land first. */
interface ZipCounties {
  readonly kind: 'zip-counties';
  readonly state: string;
  readonly counties: Readonly<Record<string, readonly string[]>>;
}

/** What becomes of last year's plans in a state. */
interface Renewals {
  readonly kind: 'renewals';
  readonly state: string;
  /** The year of the successors. */
  readonly planYear: number;
  readonly renewals: readonly Renewal[];
}

export interface Renewal {
  /** Last year's federal (HIOS) plan ID, without a suffix such as `-01`. */
  readonly from: string;
  /** Undefined if the plan ends. */
  readonly to: string | undefined;
  /** The successor for members who age out of a catastrophic or child-only plan. */
  readonly ageOffTo: string | undefined;
  readonly county: string;
  /** Undefined for the whole county. */
  readonly zipCode: string | undefined;
  /**
   * `ReasonForCrosswalk`: 0 same id; 1 new id; 2 same product; 3, 6, 7 another product; 8 another insurer; 4, 5, 10
   * ended.
   */
  readonly reason: number;
}
