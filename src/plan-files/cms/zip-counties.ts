import { stateOfCounty } from '../../places/counties.ts';
import type { Item } from '../layout.ts';
import { readCounty, readNumber, readZipCode } from '../sheets/cells.ts';
import type { CmsFile } from './kinds.ts';
import { type States, visitRows } from './rows.ts';
import { getOrAdd, toCurrentCodes } from './values.ts';

interface Part {
  readonly zipCode: string;
  readonly county: string;
  readonly land: number;
}

/** Reads the Census Bureau's file that relates ZIP Code Tabulation Areas to counties. */
export async function* readZipCounties(file: CmsFile, states: States): AsyncGenerator<Item> {
  const byState = new Map<string, Part[]>();
  yield* visitRows(file, undefined, (row) => {
    // Rows without a ZIP code are the parts of counties where nobody gets mail.
    const zipCode = row.read('GEOID_ZCTA5_20', readZipCode);
    if (zipCode === undefined) return;
    const code = row.require('GEOID_COUNTY_20', readCounty);
    const state = code && stateOfCounty(code);
    if (code === undefined || state === undefined || states?.has(state) === false) return;
    const land = row.require('AREALAND_PART', readNumber);
    if (land === undefined || land === 0) return;
    for (const county of toCurrentCodes(code))
      getOrAdd(byState, state, () => []).push({ zipCode, county, land });
  });
  for (const [state, parts] of byState) {
    const counties = new Map<string, string[]>();
    for (const { zipCode, county } of parts.sort((a, b) => b.land - a.land)) {
      const known = getOrAdd(counties, zipCode, () => []);
      if (!known.includes(county)) known.push(county);
    }
    yield { kind: 'zip-counties', state, counties: Object.fromEntries(counties) };
  }
}
