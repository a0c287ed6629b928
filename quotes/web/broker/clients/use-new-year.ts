import { hasPlace } from '../../../../web/address/subject.ts';
import { client, useLoaded } from '../../../../web/api.ts';
import { findShoppingYear } from '../../../rules/enrollment/days.ts';
import { toHouseholdRequest } from '../../address/request.ts';
import { findQuery } from './household.ts';
import type { ClientList } from './list.ts';

/** A year's plans arrive for whole states, so a few clients speak for the list. */
const maxAsked = 10;

async function hasPlans(list: ClientList, planYear: number, signal: AbortSignal): Promise<boolean> {
  const queries = list.clients.map((each) => findQuery(each, list.planYear)).filter(hasPlace);
  const step = Math.ceil(queries.length / maxAsked);
  for (const query of queries.filter((_, at) => at % step === 0)) {
    const { zipCode, county } = toHouseholdRequest(query);
    const place = { ...(zipCode && { zipCode }), ...(county && { county }) };
    const body = { ...place, planYear, people: [{ age: 40 }], limit: 0 };
    const { data } = await client.POST('/v1/quotes', { body, signal });
    if (data?.total) return true;
  }
  return false;
}

/** Returns the later year that people now shop for, once its plans are loaded where the list's clients live. */
export function useNewYear(list: ClientList): number | undefined {
  const planYear = findShoppingYear(new Date());
  const isLater = planYear > list.planYear;
  const { value } = useLoaded(
    async (signal) => isLater && (await hasPlans(list, planYear, signal)),
    `${planYear} ${isLater && list.lastKey}`,
  );
  return isLater && (value || list.clients.length === 0) ? planYear : undefined;
}
