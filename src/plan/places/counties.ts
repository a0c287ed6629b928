/** The counties of the US, by the FIPS codes that rating areas and service areas use. */
import names from './generated/counties.json' with { type: 'json' };
import neighbors from './generated/neighbors.json' with { type: 'json' };

export interface County {
  /** The FIPS code, such as `48201`. */
  readonly county: string;
  /** Such as `Harris County, TX`. */
  readonly name: string;
  readonly state: string;
}

export const counties: ReadonlyMap<string, County> = new Map(
  Object.entries(names).map(([county, name]) => [county, { county, name, state: name.slice(-2) }]),
);

/** Codes that rating areas do not use, with the counties that cover the same land. */
const replacements: Readonly<Record<string, readonly string[]>> = {
  '02232': ['02105', '02230'], // Skagway-Hoonah-Angoon
  '02261': ['02063', '02066'], // Valdez-Cordova
  '02270': ['02158'], // Wade Hampton
  '46113': ['46102'], // Shannon County
  '51515': ['51019'], // Bedford city
  // The Census Bureau replaced Connecticut's counties with planning regions in 2022. Rating areas did not follow.
  '09110': ['09003', '09013'],
  '09120': ['09001'],
  '09130': ['09007', '09011'],
  '09140': ['09009', '09005', '09003', '09001'],
  '09150': ['09015', '09013', '09011'],
  '09160': ['09005', '09003'],
  '09170': ['09009'],
  '09180': ['09011', '09015'],
  '09190': ['09001', '09005'],
};

/** Returns the county of a FIPS code; several for a divided county or a planning region, and none for an unknown code. */
export function toCounties(code: string): County[] {
  return (replacements[code] ?? [code]).flatMap((each) => counties.get(each) ?? []);
}

const statesByFips = new Map([...counties.values()].map(({ county, state }) => [county.slice(0, 2), state]));

export const listStatesByFips = (): Record<string, string> => Object.fromEntries(statesByFips);

export const stateOfCounty = (county: string): string | undefined => statesByFips.get(county.slice(0, 2));

const neighboringStates: Readonly<Record<string, readonly string[]>> = neighbors;

/** Returns a state and those that border it. */
export const listNearStates = (state: string): string[] => [state, ...(neighboringStates[state] ?? [])];

/** Returns the first two digits of a state's counties; undefined if there is no such state. */
export const fipsOfState = (state: string): string | undefined =>
  [...statesByFips].find(([, each]) => each === state)?.[0];
