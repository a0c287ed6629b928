/** The answer to `POST /v1/group-quotes`. */

import type { GroupQuote, GroupQuoteRequest } from '../../src/plan/types.ts';
import { locate } from '../places/locate.ts';
import { findGroupFaults } from '../rules/group/group-faults.ts';
import { quoteSmallGroup } from '../rules/group/small-group.ts';
import { GroupMarkets } from './group-markets.ts';
import { quoteIchra } from './ichra.ts';
import type { Markets } from './markets.ts';
import { refuse, requirePlace } from './refusals.ts';

/** Tells `markets` only the places and the year. Throws `Failure`. */
export async function quoteGroup(markets: Markets, request: GroupQuoteRequest): Promise<GroupQuote> {
  refuse(findGroupFaults(request));
  const group = new GroupMarkets(markets, request.planYear ?? Number(request.effectiveDate?.slice(0, 4)));
  if (request.kind === 'ichra') return await quoteIchra(markets, request, group);
  const place = requirePlace(await locate(request, markets));
  const people = request.employees.reduce((sum, each) => sum + (each.people?.length ?? 0), 0);
  return await markets.inTurns(quoteSmallGroup(request, await group.charge(place, people), place));
}
