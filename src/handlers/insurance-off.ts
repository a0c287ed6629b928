/** `INSURANCE=off`, or no quotes installed: everything can still be read and written, but nothing is quoted. Import no quoting code here. */

import { Failure } from '../lib/failure.ts';
import type { Insurance } from './insurance.ts';
import { declareMarket, getMarket } from './markets/declarations.ts';
import { getDrugLists, getDrugNames, replaceDrugLists, replaceDrugNames } from './markets/drugs.ts';
import { writeRules } from './transactions/optional-plans.ts';

const refuse = (what: string) => async (): Promise<never> => {
  throw new Failure(
    'insurance-off',
    `This server runs with INSURANCE=off, so it does not ${what}. Ask its operator to set INSURANCE=on.`,
  );
};

export const insuranceOff: Insurance = {
  operations: {
    createQuote: refuse('give quotes'),
    createGroupQuote: refuse('give quotes'),
    listPositions: refuse('rank plans'),
    findPlaces: refuse('look up places'),
    getFindings: refuse('check plan designs'),
    getMarket,
    declareMarket,
    getDrugLists,
    replaceDrugLists,
    getDrugNames,
    replaceDrugNames,
  },
  followers: [],
  findPricedPage: refuse('list plans by county or premium'),
  loadCountyFinder: async () => () => [],
  writeRules,
  countiesFile: new URL('../plan/places/generated/counties.json', import.meta.url),
};
