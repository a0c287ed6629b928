/** Converts a shopper into a quote request, for both the finder and saved clients. */
import type { QuotePerson } from '../../plan/types.ts';
import type { Query } from './query.ts';
import { hasCare, readShopper, type ShopperPerson } from './shopper.ts';

/** @param isMedical false for dental plans, which price no care */
export function toHouseholdRequest(query: Query, isMedical = true) {
  const { people, income, monthlyIncome, jobOffer, householdSize, hasExemption } = readShopper(query);
  const [county, zipCode] = [query.get('county'), query.get('zipCode')];
  return {
    ...(county && { county }),
    ...(zipCode && { zipCode }),
    ...(income !== undefined && { income }),
    ...(income !== undefined && monthlyIncome !== undefined && { monthlyIncome }),
    ...(jobOffer && { jobOffer }),
    ...(householdSize !== undefined && { householdSize }),
    ...(hasExemption && { hasCatastrophicExemption: true }),
    people: people.map((person) => toPerson(person, isMedical, query.has('losesCredit'))),
  };
}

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
      ...(hasCare(entered) && (typeof care === 'string' ? { careYear: care } : { care: [...care] })),
      ...(drugs.length > 0 && { drugs: [...drugs] }),
    }),
  };
}
