/** What a request says about who buys, and whether help is possible at all. */
import type { QuotePerson, QuoteRequest } from '../../../src/plan/types.ts';

export const needsCoverage = (person: QuotePerson): boolean => person.needsCoverage !== false;

export const hasNoPlan = (person: QuotePerson): boolean => !needsCoverage(person) && !person.hasOtherPlan;

export const isCreditEligible = (person: QuotePerson): boolean => person.isCreditEligible !== false;

/** There is no help with dental and small-group plans. */
export const isSubsidized = ({ market = 'individual', coverage = 'medical' }: QuoteRequest): boolean =>
  market === 'individual' && coverage === 'medical';
