/** Parsers for the values that several CMS files have. */

import { readCounty, saysNothing } from '../../../files/sheets/cells.ts';
import type { Row } from '../../../files/sheets/row.ts';
import { stateOfCounty } from '../../../src/plan/places/counties.ts';
import { states, toState } from '../../../src/plan/states.ts';

/** Reads one line of text. Returns undefined for a placeholder such as `N/A`. */
export function readName(text: string): string | undefined {
  const line = text.replaceAll(/[\t\r\n]+/g, ' ');
  return saysNothing(line) || /\p{Cc}/u.test(line) ? undefined : line;
}

export const readState = (text: string): string | undefined =>
  Object.hasOwn(states, text) ? text : toState(text);

/** Reads the FIPS code of a county, and reports it if it is missing or in another state. */
export function requireCounty(row: Row, column: string, state: string): string | undefined {
  const county = row.require(column, readCounty, 'row');
  if (county === undefined || stateOfCounty(county) === state) return county;
  row.unreadable(column, `is not a county in ${state}`);
  return undefined;
}

/** Returns the leading zeros of a state's ZIP codes, which spreadsheets remove. */
function findLeadingZeros(state: string): string {
  if (state === 'PR' || state === 'VI') return '00';
  return ['CT', 'MA', 'ME', 'NH', 'NJ', 'RI', 'VT'].includes(state) ? '0' : '';
}

/** Reads a ZIP code or its first digits, also as a spreadsheet writes them: `680.0`, or `21` for Boston's 021. */
export function readZipPrefix(text: string, state: string): string | undefined {
  const [, digits] =
    /^(\d{1,5})(?:[.,]00?|-\d{4})?$/.exec(text.replace(/^(\d\d?)[,.](\d{3})$/, '$1$2')) ?? [];
  if (digits === undefined) return undefined;
  const prefix = digits.startsWith('0') ? digits : findLeadingZeros(state) + digits;
  return prefix.length > 5 ? undefined : prefix;
}

export function readFullZipCode(text: string, state: string): string | undefined {
  const prefix = readZipPrefix(text, state);
  return prefix?.length === 5 ? prefix : undefined;
}
