/**
 * The open enrollment periods of the individual market. A period that is missing gets no date, rather than last year's.
 *
 * The Marketplace Integrity rule (90 FR 27074) would have ended them in December from plan year 2027 on. That change to
 * 45 CFR 155.410(e) was vacated on June 12, 2026 (City of Columbus v. Kennedy, No. 1:25-cv-02114, D. Md.). The appeal
 * (4th Cir. No. 26-1938) was undecided on November 5, 2026, the date of the latest report that this table rests on.
 * The rows are from public reports that cite the sources named with them, not from those sources themselves.
 */

import type { Day } from './days.ts';
import { hasOwnExchange } from './exchanges.ts';

export interface Period {
  readonly firstDay: Day;
  readonly lastDay: Day;
  /** The last day for coverage from January 1. Later choices begin on February 1 (45 CFR 155.410(f)). */
  readonly lastDayForJanuary: Day;
  /** Where the exchange publishes these dates. */
  readonly source: string;
}

const federalSource = 'https://www.healthcare.gov/quick-guide/dates-and-deadlines/';

/** By plan year, and by the state of an exchange. `US` is HealthCare.gov. */
export const periods: Readonly<Record<number, Readonly<Record<string, Period>>>> = {
  2026: {
    // 45 CFR 155.410(e)(4)
    US: {
      firstDay: '2025-11-01',
      lastDay: '2026-01-15',
      lastDayForJanuary: '2025-12-15',
      source: federalSource,
    },
  },
  2027: {
    // CMS, Plan Year 2027 Marketplace Plans and Prices Fact Sheet, October 30, 2026
    US: {
      firstDay: '2026-11-01',
      lastDay: '2027-01-15',
      lastDayForJanuary: '2026-12-15',
      source: federalSource,
    },
    // Covered California, guide to federal changes, June 19, 2026. December 31 is in a digest of coveredca.com of
    // October 13, 2026, and in the guide of a broker (California Health Agents) of October 30, 2026.
    CA: {
      firstDay: '2026-11-01',
      lastDay: '2027-01-31',
      lastDayForJanuary: '2026-12-31',
      source: 'https://www.coveredca.com/',
    },
    // Pennsylvania Insurance Department, with the approved rates for 2027
    PA: {
      firstDay: '2026-11-01',
      lastDay: '2027-01-15',
      lastDayForJanuary: '2026-12-15',
      source: 'https://pennie.com/',
    },
  },
};

/** A state with its own exchange sets its own dates, so those of HealthCare.gov say nothing about it. */
export const findPeriod = (state: string, planYear: number): Period | undefined =>
  periods[planYear]?.[hasOwnExchange(state, planYear) ? state : 'US'];
