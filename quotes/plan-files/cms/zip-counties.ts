import type { CmsFile } from '../../../files/plans/cms/kinds.ts';
import type { Item } from '../../../files/plans/layout.ts';
import { readCounty, readNumber, readZipCode } from '../../../files/sheets/cells.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { stateOfCounty } from '../../../src/plan/places/counties.ts';
import { toCurrentCodes } from '../../../src/plan/places/current-codes.ts';
import { type States, visitRows } from './rows.ts';

interface Part {
  readonly county: string;
  readonly state: string;
  readonly land: number;
}

/**
 * Reads the Census Bureau's file that relates ZIP Code Tabulation Areas to counties. A ZIP code that crosses a state
 * line has all of its counties in each of its states, so that a quote asks for the county even if only one state has
 * plans.
 */
export async function* readZipCounties(file: CmsFile, states: States): AsyncGenerator<Item> {
  const byZipCode = new Map<string, Part[]>();
  yield* visitRows(file, undefined, (row) => {
    // Rows without a ZIP code are the parts of counties where nobody gets mail.
    const zipCode = row.read('GEOID_ZCTA5_20', readZipCode);
    if (zipCode === undefined) return;
    const code = row.require('GEOID_COUNTY_20', readCounty);
    const state = code && stateOfCounty(code);
    if (code === undefined || state === undefined) return;
    const land = row.require('AREALAND_PART', readNumber);
    if (land === undefined || land === 0) return;
    for (const county of toCurrentCodes(code))
      getOrAdd(byZipCode, zipCode, () => []).push({ county, state, land });
  });
  const byState = new Map<string, Record<string, string[]>>();
  for (const [zipCode, parts] of byZipCode) {
    const counties = [...new Set(parts.sort((a, b) => b.land - a.land).map(({ county }) => county))];
    for (const { state } of parts) {
      if (states?.has(state) !== false)
        getOrAdd(byState, state, (): Record<string, string[]> => ({}))[zipCode] = counties;
    }
  }
  for (const [state, counties] of byState) yield { kind: 'zip-counties', state, counties };
}
