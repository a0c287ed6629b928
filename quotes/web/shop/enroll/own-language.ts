import { findExchange } from '../../ui/exchange.ts';

/** Returns a page of HealthCare.gov in the shopper's language, where it has the same path. Other addresses stay. */
export const toOwnLanguage = (url: string): string =>
  url.replace('https://www.healthcare.gov/', findExchange({}).url);
