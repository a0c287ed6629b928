import { equal } from '../../json/value.ts';
import { present } from '../../plan/make.ts';
import type { Premium } from '../../plan/types.ts';
import { readAmount, readCounty, readDay } from '../sheets/cells.ts';
import type { Row, UnreadableCell } from '../sheets/row.ts';
import { type CmsFile, readCmsRows } from './rows.ts';

type Prices = NonNullable<Premium['prices']>;
type ZipCodes = NonNullable<Premium['zipCodes']>;

export interface PremiumFiles {
  readonly rates: CmsFile;
  readonly serviceAreas: CmsFile;
  readonly ratingAreas: CmsFile;
}

/** What finds the premiums of a plan: columns of the Plan Attributes file. */
export interface PremiumKeys {
  readonly year: string;
  readonly state: string;
  readonly issuer: string;
  /** The plan's id without its variant. */
  readonly standardId: string;
  readonly serviceArea: string;
}

/**
 * The price at each age: 0 if the file does not have the age, and NaN if it has no price for it. An array takes a tenth
 * of the memory of a map, and the files of a year have 2.2 million prices.
 */
type AgeRates = Float64Array;

/** The prices of a plan in a rating area, in one period. */
interface Rate {
  readonly ratingArea: number;
  readonly validFrom: string | undefined;
  readonly validTo: string | undefined;
  readonly prices: AgeRates;
  tobaccoPrices?: AgeRates;
  familyPrices?: NonNullable<Premium['familyPrices']>;
}

/** Where an insurer sells the plans of a service area. */
interface ServiceArea {
  isWholeState: boolean;
  readonly counties: Set<string>;
  readonly zipCodes: Map<string, string[]>;
}

/** A county, or the ZIP codes in it that begin in a certain way, and its rating area. */
interface Place {
  readonly county: string;
  readonly beginning: string;
  readonly ratingArea: number;
}

/** Columns with the price of a whole family, in the order of an export. */
export const familyColumns = {
  adult: 'IndividualRate',
  adultAndOneChild: 'PrimarySubscriberAndOneDependent',
  adultAndTwoChildren: 'PrimarySubscriberAndTwoDependents',
  adultAndThreeOrMoreChildren: 'PrimarySubscriberAndThreeOrMoreDependents',
  couple: 'Couple',
  coupleAndOneChild: 'CoupleAndOneDependent',
  coupleAndTwoChildren: 'CoupleAndTwoDependents',
  coupleAndThreeOrMoreChildren: 'CoupleAndThreeOrMoreDependents',
} as const;

const oldest = 64;
/** Reads `Rating Area 11`. */
const readArea = (text: string): number | undefined => {
  const [, number] = /^(?:rating area )?(\d{1,4})$/i.exec(text) ?? [];
  return number === undefined ? undefined : Number(number);
};
/** Reads the youngest age of `0-14`, `40` or `64 and over`. */
const readAge = (text: string): number | undefined => {
  const [, age] = /^(\d{1,2})(?:-\d+| and over)?$/i.exec(text) ?? [];
  return age === undefined ? undefined : Math.min(Number(age), oldest);
};
/** 0, 9999 and 999999 are placeholders: such a plan is not sold. */
const readRate = (text: string): number | undefined => {
  const rate = readAmount(text);
  return rate === undefined || rate === 0 || rate >= 9_999 ? undefined : rate;
};

/** The premiums of all plans, from three files: prices, where plans are sold, and the rating areas of counties. */
export class CmsPremiums {
  readonly #rates = new Map<string, Map<string, Rate>>();
  readonly #serviceAreas = new Map<string, ServiceArea>();
  readonly #places = new Map<string, readonly Place[]>();
  readonly #report: (cell: UnreadableCell) => void;

  private constructor(report: (cell: UnreadableCell) => void) {
    this.#report = report;
  }

  static async read(files: PremiumFiles, report: (cell: UnreadableCell) => void): Promise<CmsPremiums> {
    const premiums = new CmsPremiums(report);
    await premiums.#readRatingAreas(files.ratingAreas);
    for await (const { row, cells } of readCmsRows(files.serviceAreas, 'ServiceAreaId', [
      'CoverEntireState',
    ])) {
      premiums.#addServiceArea(row);
      cells.forEach(report);
    }
    for await (const { row, cells } of readCmsRows(files.rates, 'RatingAreaId', ['PlanId', 'Age'])) {
      premiums.#addRate(row);
      cells.forEach(report);
    }
    return premiums;
  }

  async #readRatingAreas(file: CmsFile): Promise<void> {
    const areas = new Map<string, { place: Place; state: string; row: Row; found: Set<number> }>();
    for await (const { row, cells } of readCmsRows(file, 'Rating Area', ['State Code', 'FIPS County Code'])) {
      const county = row.read('FIPS County Code', readCounty);
      const ratingArea = row.read('Rating Area', readArea);
      cells.forEach(this.#report);
      if (county === undefined || ratingArea === undefined) continue;
      const beginning = row.text('ZIP prefix');
      const key = `${county}/${beginning}`;
      const known = areas.get(key);
      if (known === undefined) {
        const place = { county, beginning, ratingArea };
        areas.set(key, { place, state: row.text('State Code'), row, found: new Set([ratingArea]) });
      } else if (!known.found.has(ratingArea)) {
        if (known.found.size === 1) row.unreadable('Rating Area', `is the second one of county ${county}`);
        known.found.add(ratingArea);
        cells.forEach(this.#report);
      }
    }
    for (const { place, state, found } of areas.values())
      if (found.size === 1) this.#places.set(state, [...(this.#places.get(state) ?? []), place]);
  }

  #addServiceArea(row: Row): void {
    const columns = ['BusinessYear', 'StateCode', 'IssuerId', 'ServiceAreaId'];
    const key = columns.map((column) => row.text(column)).join(' ');
    const area = this.#serviceAreas.get(key) ?? {
      isWholeState: false,
      counties: new Set(),
      zipCodes: new Map(),
    };
    this.#serviceAreas.set(key, area);
    if (row.text('CoverEntireState').toLowerCase() === 'yes') {
      area.isWholeState = true;
      return;
    }
    const county = row.read('County', readCounty);
    if (county === undefined) return;
    if (row.text('PartialCounty').toLowerCase() !== 'yes') area.counties.add(county);
    else area.zipCodes.set(county, row.text('ZipCodes').match(/\d{5}/g) ?? []);
  }

  #addRate(row: Row): void {
    const ratingArea = row.read('RatingAreaId', readArea);
    const [validFrom, validTo] = [
      row.read('RateEffectiveDate', readDay),
      row.read('RateExpirationDate', readDay),
    ];
    if (ratingArea === undefined) return;
    const plan = `${row.text('BusinessYear')} ${row.text('PlanId')}`;
    const rates = this.#rates.get(plan) ?? new Map<string, Rate>();
    this.#rates.set(plan, rates);
    const key = `${ratingArea} ${validFrom}`;
    const rate: Rate = rates.get(key) ?? {
      ratingArea,
      validFrom,
      validTo,
      prices: new Float64Array(oldest + 1),
    };
    rates.set(key, rate);
    if (row.text('Age').toLowerCase() === 'family option') {
      const prices = Object.entries(familyColumns).map(([name, column]) => [
        name,
        readRate(row.text(column)),
      ]);
      rate.familyPrices = present(Object.fromEntries(prices));
      return;
    }
    const age = row.read('Age', readAge);
    if (age === undefined) return;
    rate.prices[age] = readRate(row.text('IndividualRate')) ?? (rate.prices[age] || Number.NaN);
    const tobacco = readRate(row.text('IndividualTobaccoRate'));
    if (tobacco === undefined) return;
    rate.tobaccoPrices ??= new Float64Array(oldest + 1);
    rate.tobaccoPrices[age] = tobacco;
  }

  /** Returns the premiums of a plan, by rating area; none if it is not sold anywhere that is known. */
  find(keys: PremiumKeys): Premium[] {
    const rates = [...(this.#rates.get(`${keys.year} ${keys.standardId}`)?.values() ?? [])];
    const area = this.#serviceAreas.get([keys.year, keys.state, keys.issuer, keys.serviceArea].join(' '));
    if (area === undefined) return [];
    const places = this.#places.get(keys.state) ?? [];
    const hasPeriods = ({ ratingArea }: Rate) =>
      rates.filter((rate) => rate.ratingArea === ratingArea).length > 1;
    return rates
      .toSorted((a, b) => a.ratingArea - b.ratingArea || (a.validFrom ?? '').localeCompare(b.validFrom ?? ''))
      .flatMap((rate) => {
        const where = toPlaces(
          places.filter(({ ratingArea }) => ratingArea === rate.ratingArea),
          area,
        );
        return where === undefined ? [] : toPremium(rate, where, hasPeriods(rate));
      });
  }
}

/** Returns where a plan is sold within a rating area; undefined if nowhere. */
function toPlaces(
  places: readonly Place[],
  area: ServiceArea,
): Pick<Premium, 'counties' | 'zipCodes'> | undefined {
  const counties: string[] = [];
  const zipCodes: ZipCodes = {};
  for (const { county, beginning } of places) {
    const isWhole = area.isWholeState || area.counties.has(county);
    if (isWhole && beginning === '') counties.push(county);
    const codes = isWhole
      ? [beginning]
      : (area.zipCodes.get(county) ?? []).filter((code) => code.startsWith(beginning));
    if (!counties.includes(county) && codes.length > 0)
      zipCodes[county] = [...(zipCodes[county] ?? []), ...codes];
  }
  const hasParts = Object.keys(zipCodes).length > 0;
  if (counties.length === 0 && !hasParts) return undefined;
  return { ...(counties.length > 0 && { counties: counties.sort() }), ...(hasParts && { zipCodes }) };
}

function toPremium(rate: Rate, where: ReturnType<typeof toPlaces>, hasPeriods: boolean): readonly Premium[] {
  const { ratingArea, validFrom, validTo, familyPrices } = rate;
  const prices = toAgePrices(rate.prices);
  if (prices === undefined && Object.keys(familyPrices ?? {}).length === 0) return [];
  const tobaccoPrices = rate.tobaccoPrices && toAgePrices(rate.tobaccoPrices);
  const youngest = rate.prices.findIndex((price) => price > 0);
  const lastAge = rate.prices.findIndex((price, age) => age > youngest && Number.isNaN(price)) - 1;
  return [
    {
      ratingArea,
      ...where,
      ...(hasPeriods && present({ validFrom, validTo })),
      ...present({ prices, familyPrices }),
      ...(tobaccoPrices !== undefined && !equal(prices ?? null, tobaccoPrices) && { tobaccoPrices }),
      ...(youngest >= 0 && lastAge >= 0 && { lastAge }),
    },
  ];
}

/** Leaves out the ages at which the price does not change. Returns undefined if there are none. */
function toAgePrices(rates: AgeRates): Prices | undefined {
  let last: number | undefined;
  const changes = [...rates.entries()].filter(([, price]) => {
    if (!(price > 0) || price === last) return false;
    last = price;
    return true;
  });
  return changes.length === 0 ? undefined : Object.fromEntries(changes);
}
