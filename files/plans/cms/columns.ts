import { squash } from '../../sheets/header.ts';

/** Parts of names as earlier years and state-based exchanges write them, and as the federal files do today. */
const spellings = [
  ['effictive', 'effective'],
  ['speciality', 'specialty'],
  ['subjected', 'subj'],
  ['excluded', 'excl'],
  ['quantity', 'qty'],
  ['dedoutcomb', 'dedcomb'],
] as const;

/** Alternative names of columns, used only if the file lacks the usual name. */
const otherNames: Readonly<Record<string, readonly string[]>> = {
  County: ['FIPS County Code', 'County FIPS'],
  DentalOnlyPlan: ['Dental Plan Only', 'Dental Only'],
  DesignType: ['Plan Design Type'],
  EHBPercentTotalPremium: ['EHB Percent Premium', 'EHB Percent of Total Premium', 'EHBPercentPremiumS4'],
  'FIPS County Code': ['County FIPS', 'countyfip', 'County Code', 'FIPS Code', 'FIPS'],
  IssuerMarketPlaceMarketingName: ['Issuer Name'],
  RateExpirationDate: ['Rate Expiration'],
  'Rating Area': ['Rate Number', 'Rate Area', 'Rating Area ID'],
  RatingAreaId: ['Rating Area'],
  StateCode: ['State'],
  'ZIP prefix': ['zip3'],
  ZipCodes: ['ZIP Code'],
};

export function normalize(name: string): string {
  return spellings.reduce((text, [other, usual]) => text.replace(other, usual), squash(name));
}

/** Returns all normalized names of a column, the usual one first. */
export const listNames = (column: string): string[] => [column, ...(otherNames[column] ?? [])].map(normalize);

/** The header of a CMS file. Finds columns by their federal name, whatever the capitals, spaces and spelling. */
export class CmsColumns extends Map<string, number> {
  /** Caches lookups, because every row asks for the same names. */
  readonly #asked = new Map<string, number>();

  constructor(header: readonly string[]) {
    super(header.map((name, index) => [normalize(name), index]));
  }

  /** Returns -1 if there is no such column. */
  override get(column: string): number {
    let index = this.#asked.get(column);
    if (index === undefined) {
      const name = listNames(column).find((each) => super.has(each));
      index = name === undefined ? -1 : (super.get(name) ?? -1);
      this.#asked.set(column, index);
    }
    return index;
  }

  override has(column: string): boolean {
    return this.get(column) >= 0;
  }

  /** Returns the first of the names that the file lacks. A name may be several, separated by " or ". */
  findMissing(names: readonly string[]): string | undefined {
    return names.find((name) => !name.split(' or ').some((each) => this.has(each)));
  }
}
