import { hasQuotes } from '#add-on/installed.ts';
import { Failure } from '../lib/failure.ts';
import { sayNeedsQuotes } from '../lib/not-installed.ts';
import type { Insurance } from './insurance.ts';

const refuse =
  (action: string, subject = 'This operation') =>
  async (): Promise<never> => {
    const turnedOff = `This server runs with INSURANCE=off, so it does not ${action}. Ask its operator to set INSURANCE=on.`;
    throw new Failure('insurance-off', hasQuotes ? turnedOff : sayNeedsQuotes(subject));
  };

/** For `INSURANCE=off`, and if quotes are not installed. Everything can still be read and written, but nothing is quoted. */
export const insuranceOff: Insurance = {
  operations: {
    createQuote: refuse('give quotes'),
    createGroupQuote: refuse('give quotes'),
    listPositions: refuse('rank plans'),
    findPlaces: refuse('look up places'),
    getFindings: refuse('check plan designs'),
  },
  findPricedPage: refuse('list plans by county or premium', 'A list by county or premium'),
  loadCountyFinder: async () => () => [],
};
