/** Finds a client's current plan among those of their county, by its ID or its name. */
import { splitVariant, toShownId } from '../../../src/plan/id.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { findHiosId } from '../census/values.ts';
import type { Client, Household, NewPolicy } from './client.ts';

type Refusal = { readonly refusal: string };
type PreviousPlan = NonNullable<Quote['previousPlans']>[number];
type Wanted = Pick<NewPolicy, 'planId' | 'insurer'>;
type Named = Pick<PreviousPlan, 'planName' | 'issuer'>;

const maxNamed = 5;

const toPlace = ({ zipCode, county }: Household) => ({
  ...(zipCode && { zipCode }),
  ...(county && { county }),
});

/** @param planYear the year to renew for */
export function createPlanFinder(planYear: number, ask: (request: QuoteRequest) => Promise<Quote | Refusal>) {
  const byId = new Map<string, PreviousPlan>();
  const byPlace = new Map<string, Promise<Quote | Refusal>>();

  async function list(household: Household) {
    const answer = await ask({
      ...toPlace(household),
      planYear,
      people: [{ age: 40 }],
      include: ['previousPlans'],
      limit: 0,
    });
    if ('refusal' in answer) return answer;
    for (const plan of answer.previousPlans ?? []) byId.set(toShownId(plan.objectId).toLowerCase(), plan);
    return answer;
  }

  /** An answer lists all of the county's plans, so most clients need no request of their own. */
  async function find(household: Household, wanted: Wanted): Promise<PreviousPlan | Refusal> {
    const id = splitVariant(toShownId(wanted.planId)).standardId;
    const known = byId.get(id.toLowerCase());
    if (known !== undefined) return known;
    const place = `${household.zipCode} ${household.county}`;
    const listing = byPlace.get(place) ?? list(household);
    byPlace.set(place, listing);
    const answer = await listing;
    if ('refusal' in answer) return answer;
    const { previousPlans = [], countyName } = answer;
    if (previousPlans.length === 0)
      return { refusal: `No ${planYear - 1} health plans are loaded for ${countyName}.` };
    const exact = byId.get(id.toLowerCase());
    const [plan, ...others] = exact ? [exact] : findHiosId(id) ? [] : findByName(previousPlans, wanted);
    const named = `"${id}"${wanted.insurer && !findHiosId(id) ? ` from ${wanted.insurer}` : ''}`;
    if (plan === undefined)
      return {
        refusal: `${named} is not among the stored ${planYear - 1} health plans in ${countyName}. Check the plan and the ZIP code.`,
      };
    if (others.length === 0) return plan;
    const choices = [plan, ...others]
      .slice(0, maxNamed)
      .map(({ objectId, issuer }) => `${toShownId(objectId)}${issuer ? ` (${issuer})` : ''}`);
    return {
      refusal: `${others.length + 1} plans in ${countyName} are named ${named}. Give the ID, such as ${choices.join(' or ')}.`,
    };
  }

  /** The credit is shared only with health plans that can get one, so the household's other plans are checked, too. */
  return async (client: Client, household: Household): Promise<PreviousPlan | Refusal> => {
    const plan = await find(household, client);
    if ('refusal' in plan) return plan;
    for (const other of client.sharesWith?.filter(({ planId }) => planId !== '') ?? []) {
      const found = await find(household, other);
      if ('refusal' in found)
        return {
          refusal: `The tax credit depends on the household's plan in row ${other.row}, which was not found.`,
        };
      if (found.metalLevel?.toLowerCase() === 'catastrophic')
        return {
          refusal: `The household's plan in row ${other.row} is catastrophic, and gets no tax credit. Mark its people as waived to quote the others.`,
        };
    }
    return plan;
  };
}

/** Returns a function that adds the plan's name to a new policy for which the file has only an ID. */
export function createNameFinder(planYear: number, ask: (request: QuoteRequest) => Promise<Quote | Refusal>) {
  const byPlace = new Map<string, Promise<Quote | Refusal>>();
  return async (household: Household | undefined, policy: NewPolicy): Promise<NewPolicy> => {
    if (household === undefined || policy.planName || !findHiosId(policy.planId)) return policy;
    const place = toPlace(household);
    const key = JSON.stringify(place);
    // At 25, catastrophic plans are listed, too.
    const listing =
      byPlace.get(key) ?? ask({ ...place, planYear, people: [{ age: 25 }], exchange: 'any', limit: 200 });
    byPlace.set(key, listing);
    const answer = await listing;
    const toId = (id: string) => splitVariant(toShownId(id)).standardId;
    const plan =
      'refusal' in answer
        ? undefined
        : answer.items.find(({ objectId }) => toId(objectId) === toId(policy.planId));
    return { ...policy, planName: plan?.planName, insurer: policy.insurer ?? plan?.issuer };
  };
}

/** A plus sign tells plans apart, as in `Silver 5` and `Silver 5+`. Trademark signs do not. */
const toWords = (text = ''): string[] =>
  text
    .replaceAll(/[℠™®]|\((?:sm|tm|r)\)|(?<=\d),(?=\d)/gi, '')
    .toLowerCase()
    .match(/\p{L}+|\d+|\+/gu) ?? [];

/** These are in the names of many insurers. */
const commonWords = new Set(
  'health healthcare healthplan plan plans insurance company co inc of and the mutual care'.split(' '),
);

/** `BCBS` is `Blue Cross and Blue Shield of Texas`, and a brand such as `Ambetter` may be only in the plan's name. */
function isFrom({ issuer, planName }: Named, insurer: string): boolean {
  const distinct = (text?: string) => toWords(text).filter((word) => !commonWords.has(word));
  const [[first], words] = [distinct(insurer), distinct(issuer)];
  if (first === undefined || issuer === undefined) return true;
  const initials = words.map(([letter]) => letter).join('');
  const isShort = first.length > 2 && initials.length > 2 && initials.startsWith(first.slice(0, 4));
  return isShort || words.join('').startsWith(first) || [...words, toWords(planName)[0]].includes(first);
}

/** Whether a file without the plan's ID means this one. */
export const namesPlan = (wanted: Wanted, plan: Named): boolean => findByName([plan], wanted).length > 0;

function findByName<Plan extends Named>(plans: readonly Plan[], { planId, insurer = '' }: Wanted): Plan[] {
  const words = toWords(planId);
  const offered = plans.filter((plan) => isFrom(plan, insurer));
  const named = offered.filter(({ planName }) => words.length > 0 && `${toWords(planName)}` === `${words}`);
  if (named.length > 0) return named;
  // `Oscar - Secure` is Oscar's `Secure`, and so is `Secure` from Oscar if the plan is named `Oscar Secure`.
  return offered.filter(({ planName, issuer }) => {
    const own = toWords(issuer);
    const namesInsurer = toWords(insurer || planId).some(
      (word) => own.includes(word) && !commonWords.has(word),
    );
    const toRest = (text?: string) => `${toWords(text).filter((word) => !own.includes(word))}`;
    return namesInsurer && toRest(planId) !== '' && toRest(planName) === toRest(planId);
  });
}
