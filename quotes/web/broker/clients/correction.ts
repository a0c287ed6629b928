/** What a broker can correct on a client's page, as the form has it. */

import { toShownId } from '../../../../src/plan/id.ts';
import { toQuery } from '../../../../web/address/query.ts';
import { findAge } from '../../../people-files/census/dates.ts';
import { defaultCare, readShopper, toNumber, writeShopper } from '../../address/shopper.ts';
import { changeClient, saveHousehold } from './changes.ts';
import { findFacts } from './household.ts';
import type { ClientList, SavedClient } from './list.ts';
import { listResidents, type Resident } from './merge.ts';
import { listAccepted } from './problems.ts';

export interface Correction {
  readonly name: string;
  readonly zipCode: string;
  readonly county: string;
  readonly income: string;
  readonly previousIncome: string;
  readonly householdSize: string;
  /** Its ID at the insurer, or its name. */
  readonly plan: string;
  readonly residents: readonly (Resident & { readonly hasJobOffer?: boolean })[];
  /** The keys of the export's problems despite which the broker wants a quote. */
  readonly accepted: readonly string[];
}

export const nobody: Resident = { person: { age: Number.NaN, care: defaultCare }, member: { name: '' } };

export const findAgeIn = (planYear: number, birthDate: string): number =>
  Math.max(0, findAge(birthDate, `${planYear}-01-01`));

export function readCorrection(client: SavedClient, planYear: number): Correction {
  const facts = findFacts(client, planYear);
  const { query } = facts;
  const { jobOffer } = readShopper(query);
  const residents = listResidents(facts).map(({ person, member }, at) => ({
    // One unreadable date leaves the others in its cell without an age.
    person: member.birthDate ? { ...person, age: findAgeIn(planYear, member.birthDate) } : person,
    member,
    hasJobOffer: jobOffer?.employee === at,
  }));
  return {
    name: client.ownName || client.name,
    zipCode: query.get('zipCode') ?? '',
    county: query.get('county') ?? '',
    income: query.get('income') ?? '',
    previousIncome: query.get('previousIncome') ?? '',
    householdSize: query.get('householdSize') ?? '',
    plan: toShownId(query.get('currentPlan') ?? ''),
    residents: residents.length > 0 ? residents : [nobody],
    accepted: listAccepted(client),
  };
}

/** Saving also settles the conflicts with the export, which the broker has seen next to the form. */
export function correctClient(
  list: ClientList,
  key: number,
  correction: Correction,
  today: string,
): ClientList {
  const { planYear } = list;
  const client = list.clients.find((each) => each.key === key);
  if (client === undefined) return list;
  const { zipCode, county, residents, accepted } = correction;
  const before = findFacts(client, planYear).query;
  const shopper = readShopper(before);
  const income = toNumber(correction.income);
  const employee = residents.findIndex(({ hasJobOffer }) => hasJobOffer);
  const changes = writeShopper({
    ...shopper,
    people: residents.map(({ person }) => person),
    income,
    ...(income !== shopper.income && { earnedIncome: undefined, monthlyIncome: undefined }),
    previousIncome: toNumber(correction.previousIncome),
    householdSize: toNumber(correction.householdSize),
    jobOffer: shopper.jobOffer && employee >= 0 ? { ...shopper.jobOffer, employee } : undefined,
  });
  const [name, plan] = [correction.name.trim(), correction.plan.trim()];
  const isSamePlan = plan === toShownId(before.get('currentPlan') ?? '');
  const query = toQuery({ ...changes, zipCode, county, ...(!isSamePlan && { currentPlan: plan }) }, before);
  const members = residents.map(({ member }) => member);
  const saved = { query: `${query}`, savedOn: today, planYear, members, conflicts: [], accepted };
  return changeClient(saveHousehold(list, key, name, saved), key, {
    ownName: name === client.name ? undefined : name,
  });
}
