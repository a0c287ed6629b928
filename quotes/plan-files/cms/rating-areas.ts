/**
 * Finds the rating areas of counties in the landscape file, or in tables by county, by ZIP code, or by its first
 * digits. A rating area is a region within which a plan has the same premiums. The landscape file is the government's
 * list of plans and prices by county.
 */

import type { CmsFile } from '../../../files/plans/cms/kinds.ts';
import { readRatingArea } from '../../../files/sheets/cells.ts';
import type { Row, UnreadableCell } from '../../../files/sheets/row.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { counties } from '../../../src/plan/places/counties.ts';
import { toCurrentCodes } from '../../../src/plan/places/current-codes.ts';
import { type Reader, type States, visitRows } from './rows.ts';
import { readFullZipCode, readState, readZipPrefix, requireCounty } from './values.ts';

/** Rating areas by the first digits of ZIP codes. The empty prefix is the whole county. */
export type AreasByPrefix = ReadonlyMap<string, number>;
/** Rating areas by state and county. A county that is listed without a usable rating area has an empty map. */
export type RatingAreas = ReadonlyMap<string, ReadonlyMap<string, AreasByPrefix>>;

/** Alaska rates by ZIP code, but the landscape file gives only the prevailing area of each county. */
const alaska: AreasByPrefix = new Map([
  ['995', 1],
  ['996', 2],
  ['997', 2],
  ['998', 3],
  ['999', 3],
]);
/** The only county of California that is rated by ZIP code. */
const losAngeles = '06037';

/** What the rows say about a county, or about a whole state. */
interface Stated {
  readonly areas: Map<string, number>;
  /** For each prefix, the first cell that assigns it a second rating area. */
  readonly conflicts: Map<string, UnreadableCell>;
  /** Whether a table lists all of its ZIP codes. */
  isListedWhole: boolean;
}

/** The county key for rows that apply to a whole state. */
const statewide = '';

export async function* readRatingAreas(files: readonly CmsFile[], states: States): Reader<RatingAreas> {
  const stated = new Map<string, Map<string, Stated>>();
  for (const file of files) {
    yield* visitRows(file, states, (row, { place }) => {
      const found = readRow(row);
      if (found === undefined) return;
      const { state, county, prefix, area } = found;
      const ofState = getOrAdd(stated, state, () => new Map<string, Stated>());
      for (const code of toCurrentCodes(county)) {
        const own = getOrAdd(ofState, code, () => ({
          areas: new Map(),
          conflicts: new Map(),
          isListedWhole: false,
        }));
        own.isListedWhole ||= row.has('ZipCode') && prefix !== '';
        if (area === undefined || getOrAdd(own.areas, prefix, () => area) === area) continue;
        const problem = `is a second rating area for ${prefix === '' ? `county ${code}` : `ZIP code ${prefix}`}`;
        getOrAdd(own.conflicts, prefix, () => ({
          ...place,
          column: 'Rating Area',
          value: row.text('Rating Area'),
          problem,
        }));
      }
    });
  }
  const hasLandscape = files.some(({ kind }) => kind.name === 'landscape');
  const found = new Map<string, Map<string, AreasByPrefix>>();
  for (const [state, ofState] of stated) found.set(state, yield* resolveState(state, ofState, hasLandscape));
  return found;
}

function readRow(row: Row) {
  const state = row.require('StateCode', readState);
  if (state === undefined) return undefined;
  const prefix = row.has('ZipCode')
    ? row.cell('ZipCode', (text) => readFullZipCode(text, state))
    : row.cell('ZIP prefix', (text) => readZipPrefix(text, state));
  if (prefix.kind === 'unreadable') return undefined;
  const isStatewide = prefix.kind === 'value' && !row.has('FIPS County Code');
  const county = isStatewide ? statewide : requireCounty(row, 'FIPS County Code', state);
  if (county === undefined) return undefined;
  // County tables leave the area blank where a second table has it by ZIP code.
  return { state, county, prefix: prefix.value ?? '', area: row.read('Rating Area', readRatingArea) };
}

async function* resolveState(
  state: string,
  stated: ReadonlyMap<string, Stated>,
  hasLandscape: boolean,
): Reader<Map<string, AreasByPrefix>> {
  const table = stated.get(statewide);
  let byZipCode: AreasByPrefix | undefined;
  if (table !== undefined) byZipCode = yield* resolve(table);
  else if (state === 'AK' && hasLandscape) byZipCode = alaska;
  const canBeDivided = (county: string) => state !== 'CA' || county === losAngeles;

  const found = new Map<string, AreasByPrefix>();
  for (const [county, own] of stated) {
    if (county === statewide) continue;
    if (byZipCode !== undefined && canBeDivided(county) && isRatedBy(byZipCode, own))
      found.set(county, byZipCode);
    else found.set(county, yield* resolve(own));
  }
  if (byZipCode !== undefined) {
    for (const { county, state: its } of counties.values())
      if (its === state && canBeDivided(county) && !found.has(county)) found.set(county, byZipCode);
  }
  const isDivided = (county: string) => state === 'AK' || state === 'MA' || county === losAngeles;
  if (
    [...found].some(
      ([county, areas]) => isDivided(county) && areas.has('') && !stated.get(county)?.isListedWhole,
    )
  ) {
    const place = state === 'CA' ? 'Los Angeles County' : state;
    const text = `${place} is rated by ZIP code, but the files give one rating area for a whole county. Add a table with the columns state, ratingarea and zip3.`;
    yield { kind: 'note', text };
  }
  return found;
}

/** Whether a county's rows only give its main rating area, which must be one of those in `byZipCode`. */
function isRatedBy(byZipCode: AreasByPrefix, { areas }: Stated): boolean {
  const known = new Set(byZipCode.values());
  return [...areas].every(([prefix, area]) => prefix === '' && known.has(area));
}

/** Reports and omits the prefixes that have two rating areas. */
async function* resolve({ areas, conflicts, isListedWhole }: Stated): Reader<AreasByPrefix> {
  for (const cell of conflicts.values()) yield { kind: 'cell', cell };
  const usable = new Map([...areas].filter(([prefix]) => !conflicts.has(prefix)));
  const [only, other] = new Set(usable.values());
  const isWhole = usable.has('') || (isListedWhole && conflicts.size === 0);
  if (isWhole && only !== undefined && other === undefined) return new Map([['', only]]);
  // If the county is divided by ZIP code, its county-wide row gives only the main area, so it is dropped.
  usable.delete('');
  return usable;
}
