import { strToU8, zipSync } from 'fflate';

/** Has columns that a company's sheet may have, too. */
export const planAttributes = `BusinessYear,StateCode,PlanId,PlanType,PlanEffectiveDate,TEHBDedInnTier1Individual
2027,TX,11111TX0010001-01,HMO,1/1/2027,$500
`;
export const landscape = `State Code,FIPS County Code,Plan ID (Standard Component),Plan Type,Rating Area
TX,48201,11111TX0010001,HMO,Rating Area 10
`;
export const drugList = '[{"rxnorm_id":"7318","drug_name":"Aspirin","plans":[]}]\n';
export const rxTerms = 'RXCUI|GENERIC_RXCUI|DISPLAY_NAME|STRENGTH|IS_RETIRED\n7318||Aspirin|81 mg|\n';

export const toZip = (name: string, text: string): Uint8Array => zipSync({ [name]: strToU8(text) });
