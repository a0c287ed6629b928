/** Converts between the clients of a book, which are quoted, and those of the list, which are stored. */
import type { Book, Client, Household } from '../../../people-files/book/read-book.ts';
import { findShoppingYear } from '../../../plan/enrollment/enrollment.ts';
import { parseObjectId } from '../../../plan/id.ts';
import { parseQuery, type Query, toQuery } from '../../address/query.ts';
import { toHouseholdRequest } from '../../address/request.ts';
import { defaultCare, readAges, readShopper, toLaterIncome, writeShopper } from '../../address/shopper.ts';
import { type Listed, readListed, type Saved, type SavedClient } from './list.ts';

function writeHousehold({ zipCode = '', county = '', people, ...household }: Household): Query {
  const shopper = writeShopper({
    people: people.map(
      ({
        age,
        relationship,
        usesTobacco = false,
        needsCoverage = true,
        hasOtherPlan = false,
        isCreditEligible = true,
      }) => ({
        age,
        relationship,
        usesTobacco,
        needsNoCoverage: !needsCoverage,
        hasOtherPlan,
        getsNoCredit: !isCreditEligible,
        care: defaultCare,
      }),
    ),
    income: household.income,
    previousIncome: household.previousIncome,
    householdSize: household.householdSize,
    hasExemption: false,
    services: [],
  });
  return toQuery({ zipCode, county, ...shopper });
}

export function toListed({ household, ...client }: Client, { file, planYear }: Book): Listed {
  const query = household === undefined ? '' : `${writeHousehold(household)}`;
  return readListed({ ...client, file, planYear, query });
}

function readHousehold(query: Query): Household {
  const { previousIncome } = readShopper(query);
  return {
    ...toHouseholdRequest(query),
    ...(previousIncome !== undefined && query.has('currentPlan') && { previousIncome }),
  };
}

function findSavedYear({ query, savedOn }: Saved): number {
  const parameters = parseQuery(query);
  const current = parseObjectId(parameters.get('currentPlan') ?? '');
  const chosen =
    Math.max(0, ...parameters.getAll('planYear').map(Number)) ||
    Number(readShopper(parameters).start?.slice(0, 4));
  return chosen || (current ? current.planYear + 1 : findShoppingYear(new Date(`${savedOn}T12:00`)));
}

/** Returns the plan year for which a client's ages, income and current plan were given. */
export const findYear = ({ saved, listed }: SavedClient): number | undefined =>
  saved ? findSavedYear(saved) : listed?.planYear;

/** In another plan year, everyone has aged, and what was chosen for the old one no longer holds. */
function addYears(query: Query, years: number): Query {
  if (years === 0) return query;
  const age = readAges(query).map((each) => `${each + years}`);
  const ofThatYear = { ...toLaterIncome(query), start: '', coverageEnds: '', isPregnant: '' };
  return toQuery(
    { age, ...ofThatYear, currentPlan: '', previousIncome: '', compare: '', planYear: '' },
    query,
  );
}

/** Returns a client's parameters for the plan finder. A current plan from an export is as the export names it. */
export function findQuery(client: SavedClient, planYear: number): Query {
  const { saved, listed } = client;
  const query = addYears(parseQuery((saved ?? listed)?.query), planYear - (findYear(client) ?? planYear));
  const hasListedPlan = listed?.planYear === planYear && !query.has('currentPlan');
  return hasListedPlan ? toQuery({ currentPlan: listed.planId }, query) : query;
}

export const nameClient = ({ name, listed }: SavedClient): string => name || `Row ${listed?.row}`;

export const findContact = ({ phone, language, notes, listed, saved }: SavedClient) => ({
  phone: phone || (listed?.phone ?? ''),
  language: language || listed?.language || (parseQuery(saved?.query).get('lang') ?? ''),
  notes: [listed?.notes, notes].filter(Boolean).join(' '),
});

/** Returns the client that a book for this year would have. */
export function toClient(client: SavedClient, planYear: number): Client {
  const { name, listed, saved } = client;
  const query = findQuery(client, planYear);
  const problems = query.has('kind')
    ? ['This household was saved for other plans than individual health plans. Open it in the plan finder.']
    : ((saved ? undefined : listed?.problems) ?? []);
  const listedAges = readAges(findQuery({ ...client, saved: undefined }, planYear));
  return {
    // What else the export says holds only for its own household and year.
    ...(saved === undefined && listed?.planYear === planYear && listed),
    row: listed?.row ?? 0,
    name,
    id: listed?.id ?? '',
    insurer: listed?.insurer ?? '',
    ...findContact(client),
    // After a change in the plan finder, they may be other people.
    members: `${listedAges}` === `${readAges(query)}` ? (listed?.members ?? []) : [],
    planId: query.get('currentPlan') ?? '',
    coverageEnds: readShopper(query).coverageEnds,
    ...(problems.length === 0 && { household: readHousehold(query) }),
    problems,
  };
}
