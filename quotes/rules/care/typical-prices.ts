/** The prices with which the plan finder starts a shopper's own list of care. In dollars. */
import { type Dated, findInForceOrFirst } from '../../../src/plan/dated.ts';
import { findDefaultPrice } from './care-years.ts';

/**
 * For services without a default price: their dollars divided by their count, in the last row of the continuance table for
 * silver plans in that year's Actuarial Value Calculator from CMS.
 */
export const averagePrices: Dated<Readonly<Record<string, number>>> = {
  2026: {
    'hospital-stay': 28_749,
    'mental-health-outpatient': 126,
    imaging: 665,
    'speech-therapy': 134,
    'skilled-nursing': 13_233,
    'outpatient-facility': 573,
    'outpatient-surgeon': 248,
    'preferred-brand-drugs': 763,
    'non-preferred-brand-drugs': 753,
    'specialty-drugs': 6_474,
  },
};

/** Returns undefined if we have no source for the service's price. */
export const findTypicalPrice = (service: string, planYear: number): number | undefined =>
  findDefaultPrice(service, planYear) ?? findInForceOrFirst(averagePrices, planYear)[service];
