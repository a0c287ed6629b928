import { stateOfCounty, toCounties } from './counties.ts';

/** Returns today's codes of a county that was renamed or divided, and the same code for any other. */
export function toCurrentCodes(county: string): string[] {
  // Connecticut's planning regions cut across its counties, so one cannot stand for the other.
  const current = stateOfCounty(county) === 'CT' ? [] : toCounties(county).map((each) => each.county);
  return current.length === 0 ? [county] : current;
}
