import { counties, toCounties } from '../../src/plan/places/counties.ts';

/** Says why no quote will find the rates of a FIPS code; undefined if a current county has that code. */
export function explainUnknownCounty(code: string): string | undefined {
  if (counties.has(code)) return undefined;
  const current = toCounties(code).map(({ county }) => county);
  const remedy = current.length === 0 ? 'Correct the code' : `Use ${current.join(' or ')}`;
  return `no county has the code ${code}, so its rates are not quoted. ${remedy}`;
}
