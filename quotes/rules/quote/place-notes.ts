/** What a quote must say about the place that it is for. */
import { type Market, oncePerMarket } from '../../../src/plan/rating/market.ts';
import type { Assumption } from '../rating/note-codes.ts';
import { describeNoPlans } from '../rating/source.ts';

/** The county of a market. */
export interface QuotedCounty {
  readonly name: string;
  readonly state: string;
  /** Whether it is only the main county of the request's ZIP code. */
  readonly isAssumed: boolean;
  /** If the request names a county that its ZIP code is not known to be in: the counties that it is known to be in. */
  readonly otherCounties?: readonly string[] | undefined;
}

export function noteCounty({ name, isAssumed, otherCounties }: QuotedCounty): Assumption[] {
  if (isAssumed) {
    const text = `Your ZIP code is mainly in ${name}. If you are in another county, plans and prices may differ.`;
    return [{ code: 'main-county', text, values: { county: name } }];
  }
  if (otherCounties === undefined) return [];
  const doubt =
    otherCounties.length === 0 ? 'is not listed in any county' : `is listed in ${otherCounties.join(' or ')}`;
  const text = `This quote is for ${name}, as you asked, but your ZIP code ${doubt}. Check that both are right.`;
  return [{ code: 'other-county', text, values: { county: name, listedIn: otherCounties.join('; ') } }];
}

/**
 * Says if no plans are loaded, or if they differ from CMS's own list, or may do so.
 *
 * @param isYearChosen false if the year is only the default, which without plans means that no year has any
 */
export function noteMarket(
  { cards, planYear, source }: Market,
  { name }: Pick<QuotedCounty, 'name'>,
  isYearChosen = true,
): Assumption[] {
  if (cards.length === 0) {
    const text = describeNoPlans(name, isYearChosen ? planYear : undefined);
    return [{ code: 'no-plans', text, values: { county: name, ...(isYearChosen && { planYear }) } }];
  }
  if (source?.isEdited) {
    const text = `Plans for ${name} were edited since they were checked against the list that CMS publishes for HealthCare.gov. Prices and your tax credit may differ there.`;
    return [{ code: 'plans-edited', text, values: { county: name } }];
  }
  if (source?.landscape !== 'differs') return [];
  const text = `Some plans or prices for ${name} differ from the list that CMS publishes for HealthCare.gov, so your tax credit may differ, too. Check them there before you decide.`;
  return [{ code: 'landscape-differs', text, values: { county: name } }];
}

const hasSmallGroupPlans = oncePerMarket(({ cards }) =>
  cards.some(({ plan }) => plan.kind.market === 'small-group'),
);

/** An empty list must not read as "none are sold here". */
export function noteSmallGroupPlans(market: Market, { name }: QuotedCounty): Assumption[] {
  if (hasSmallGroupPlans(market)) return [];
  const text = `No ${market.planYear} small-group plans are loaded for ${name}, although insurers may sell them there. The federal CMS files have small-group plans for only a few states (six in 2025), and no medical plans that are sold only off the exchange. Import the insurers' own rates to quote them.`;
  return [{ code: 'no-small-group-plans', text, values: { county: name, planYear: market.planYear } }];
}
