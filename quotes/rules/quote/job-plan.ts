/** What a household must hear about a job's plan, whether or not the law calls it affordable. */

import { toMoney } from '../../../src/plan/care/cost-sharing.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import type { Calendar } from '../enrollment/calendar.ts';
import { toDayName } from '../enrollment/calendar-words.ts';
import { join } from '../sentences.ts';
import { hasNoPlan, isSubsidized } from '../subsidy/applicants.ts';
import { isOfferedTo } from '../subsidy/job-offer.ts';
import { isHead } from '../subsidy/programs.ts';
import { listBuyers } from './policy.ts';

export interface CheaperOffer {
  /** For a month, as the household has stated it. */
  readonly price: number;
  readonly isForFamily: boolean;
}

/** Returns the highest premium among the plans that a conclusion may advise, or call the cheapest. */
function findPremiumToBeat({ picks = [], items, renewal }: Quote): number {
  const leading = [
    picks[0]?.item ?? items[0],
    picks.find(({ lowest }) => lowest.includes('expectedYearlyCost'))?.item,
    renewal?.alternatives?.find(({ isBestChoice }) => isBestChoice)?.item ?? renewal?.item,
  ];
  return Math.max(...leading.map((item) => item?.netPremium ?? 0));
}

/** Only premiums can be compared, because the job's deductible and copays are not known. */
export function findCheaperOffer(request: QuoteRequest, quote: Quote): CheaperOffer | undefined {
  const { jobOffer, people } = request;
  if (jobOffer === undefined || !isSubsidized(request)) return undefined;
  const { employee, employeePremium, familyPremium = Infinity } = jobOffer;
  const premium = findPremiumToBeat(quote);
  const quoted = listBuyers(request, quote).filter((at) => quote.people[at]?.isQuoted);
  const hasEmployee = quoted.includes(employee);
  const hasFamily = people.some(
    (person, at) => at !== employee && quoted.includes(at) && isOfferedTo(person, people[employee], people),
  );
  // If the employee takes the job's plan anyway, the others cost only the difference.
  const added = familyPremium - (hasEmployee ? 0 : (employeePremium ?? 0));
  if (hasFamily && added < premium) return { price: familyPremium, isForFamily: true };
  const price = employeePremium ?? familyPremium;
  return hasEmployee && price < premium ? { price, isForFamily: employeePremium === undefined } : undefined;
}

/** Whether a spouse or parent is covered elsewhere, perhaps by a job. */
export const hasCoveredHead = ({ people }: QuoteRequest): boolean =>
  people.some((each) => hasNoPlan(each) && isHead(each, people));

/** After a loss of coverage, any job's plan may close before the Marketplace does. Otherwise, only one worth taking matters. */
export function hasJobDeadline(request: QuoteRequest, quote: Quote, { loss }: Calendar): boolean {
  if (!isSubsidized(request)) return false;
  if (loss !== undefined) return request.jobOffer !== undefined || hasCoveredHead(request);
  const isAffordable = listBuyers(request, quote).some((at) => quote.people[at]?.hasAffordableOffer);
  return isAffordable || findCheaperOffer(request, quote) !== undefined;
}

/** In English, for a broker's list and the terminal. */
export function describeJobPlan(
  request: QuoteRequest,
  quote: Quote,
  calendar: Calendar,
  cheaper: CheaperOffer | undefined,
): string {
  const whom = cheaper?.isForFamily ? 'the whole family' : 'the employee alone';
  return join(
    cheaper && `Compare the job's plan: at ${toMoney(cheaper.price)} a month for ${whom}, it may cost less.`,
    hasJobDeadline(request, quote, calendar) && describeJobDeadline(calendar),
  );
}

function describeJobDeadline({ loss, today }: Calendar): string {
  return loss !== undefined && today <= loss.lastDayForJob
    ? `A job's plan may close 30 days after other coverage ends, on ${toDayName(loss.lastDayForJob)}.`
    : `A job's plan has its own ${loss ? '30 days to enroll' : 'enrollment period'}, which may be over, so ask now.`;
}
