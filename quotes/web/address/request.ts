/** Converts a shopper into a quote request, for both the finder and saved clients. */

import type { QuotePerson } from '../../../src/plan/types.ts';
import type { Query } from '../../../web/address/query.ts';
import { type Policy, policies } from '../../rules/quote/policy.ts';
import { hasCare, isPriced, readShopper, type ShopperPerson } from './shopper.ts';

/** @param isMedical false for dental plans, which price no care */
export function toHouseholdRequest(query: Query, isMedical = true) {
  const { people, income, monthlyIncome, jobOffer, householdSize, hasExemption } = readShopper(query);
  const [county, zipCode] = [query.get('county'), query.get('zipCode')];
  // Nearly everyone with a Marketplace plan and a qualifying income has had a credit.
  const losesCredit = query.has('currentPlan') && !query.has('losesCredit', 'no');
  return {
    ...(county && { county }),
    ...(zipCode && { zipCode }),
    ...(income !== undefined && { income }),
    ...(income !== undefined && monthlyIncome !== undefined && { monthlyIncome }),
    ...(jobOffer && { jobOffer }),
    ...(householdSize !== undefined && { householdSize }),
    ...(hasExemption && { hasCatastrophicExemption: true }),
    people: people.map((person) => toPerson(person, isMedical, losesCredit)),
  };
}

export const toKindRequest = (query: Query) =>
  ({
    coverage: query.get('kind') === 'dental' ? 'dental' : 'medical',
    market: query.get('kind') === 'small-group' ? 'small-group' : 'individual',
  }) as const;

export const readPolicy = (query: Query): Policy | undefined =>
  policies.find((name) => query.has('policy', name));

function toPerson(entered: ShopperPerson, isMedical: boolean, losesCredit: boolean): QuotePerson {
  const {
    care,
    pastUse,
    drugs = [],
    relationship,
    needsNoCoverage,
    hasOtherPlan,
    getsNoCredit,
    hasNoProgram,
    wasDenied,
    ...person
  } = entered;
  return {
    ...person,
    ...(relationship && { relationship }),
    ...(needsNoCoverage && { needsCoverage: false, ...(hasOtherPlan && { hasOtherPlan }) }),
    ...(getsNoCredit && { isCreditEligible: false, ...(losesCredit && { wasCreditEligible: true }) }),
    ...(hasNoProgram && { program: 'none' }),
    ...(isMedical && {
      ...(pastUse && { pastUse }),
      ...(hasCare(entered) &&
        (typeof care === 'string' ? { careYear: care } : { care: care.filter(isPriced) })),
      ...(drugs.length > 0 && { drugs: [...drugs] }),
    }),
  };
}
