/** Default prices and named years of care. They are the same for every plan of a year, so that plans can be compared. */

import { type Dated, findInForceOrFirst } from '../../../src/plan/dated.ts';
import { toCents } from '../../../src/plan/money.ts';
import type { Care, CareYearName, QuotePerson } from '../../../src/plan/types.ts';
import type { Use } from './care-cost.ts';
import { applyCap, type InsulinCap } from './insulin-cap.ts';
import { shrinkCount } from './months.ts';

export const careYearLabels = {
  low: 'Little care',
  medium: 'Some care',
  high: 'A lot of care',
  diabetes: 'Managing type 2 diabetes',
  birth: 'Having a baby',
} as const satisfies Record<CareYearName, string>;

/** The services that have a default price in every year. */
const serviceNames = {
  'primary-care': 'Primary care visit',
  specialist: 'Specialist visit',
  'preventive-care': 'Preventive care',
  laboratory: 'Lab test',
  'x-ray': 'X-ray',
  'physical-therapy': 'Physical therapy visit',
  'emergency-room': 'Emergency room visit',
  ambulance: 'Ambulance ride',
  'generic-drugs': 'Generic prescription',
  insulin: 'Insulin, priced as a preferred brand drug',
  childbirth: 'Childbirth, with professional and facility fees',
} as const;

type PricedService = keyof typeof serviceNames;

/** In dollars. */
interface CareExamples {
  /** Allowed amounts from CMS's three coverage examples, rounded. */
  readonly prices: Readonly<Record<PricedService, number>>;
  /** `diabetes` and `birth` sum up CMS's examples. The others, and the prices that they state, are our own choice. */
  readonly years: Readonly<Record<CareYearName, readonly Care[]>>;
}

export const careExamples: Dated<CareExamples> = {
  // CMS's guides of June 7, 2023
  2024: {
    prices: {
      'primary-care': 122,
      specialist: 132,
      'preventive-care': 94,
      laboratory: 30,
      'x-ray': 63,
      'physical-therapy': 83,
      'emergency-room': 742,
      ambulance: 944,
      'generic-drugs': 10,
      insulin: 240,
      childbirth: 11_070,
    },
    years: {
      low: [
        { service: 'preventive-care', count: 1 },
        { service: 'primary-care', count: 1 },
        { service: 'generic-drugs', count: 2 },
      ],
      medium: [
        { service: 'preventive-care', count: 1 },
        { service: 'primary-care', count: 4 },
        { service: 'specialist', count: 3 },
        { service: 'laboratory', count: 6 },
        { service: 'x-ray', count: 1 },
        { service: 'generic-drugs', count: 12 },
      ],
      high: [
        { service: 'primary-care', count: 6 },
        { service: 'specialist', count: 10 },
        { service: 'laboratory', count: 15 },
        { service: 'x-ray', count: 3 },
        { service: 'generic-drugs', count: 24 },
        { service: 'preferred-brand-drugs', count: 12, price: 240 },
        { service: 'emergency-room', count: 1 },
        { service: 'hospital-stay', count: 1, days: 3, price: 15_000 },
      ],
      diabetes: [
        { service: 'primary-care', count: 8, price: 90 },
        { service: 'specialist', count: 2, price: 150 },
        { service: 'laboratory', count: 8, price: 15 },
        { service: 'insulin', count: 13 },
        { service: 'generic-drugs', count: 31, price: 12 },
        { service: 'medical-equipment', count: 26, price: 30 },
        { service: 'preventive-care', count: 4, price: 40 },
      ],
      birth: [
        { service: 'laboratory', count: 20, price: 58 },
        { service: 'x-ray', count: 2, price: 172 },
        { service: 'preventive-care', count: 2, price: 24 },
        { service: 'childbirth', count: 1, days: 2 },
        { service: 'generic-drugs', count: 2, price: 5 },
      ],
    },
  },
};

export const hasDefaultPrice = (service: string): service is PricedService =>
  Object.hasOwn(serviceNames, service);

export const findDefaultPrice = (service: string, planYear: number): number | undefined =>
  hasDefaultPrice(service) ? findInForceOrFirst(careExamples, planYear).prices[service] : undefined;

export const findCareYear = (name: CareYearName, planYear: number): readonly Care[] =>
  findInForceOrFirst(careExamples, planYear).years[name];

/** Returns what `"include": ["careYears"]` adds to a quote. */
export function describeCareExamples(planYear: number) {
  const { prices, years } = findInForceOrFirst(careExamples, planYear);
  return {
    // `Object.keys` forgets the type of the keys.
    careYears: (Object.keys(careYearLabels) as CareYearName[]).map((name) => ({
      name,
      label: careYearLabels[name],
      care: years[name].map((each) => ({
        ...each,
        price: each.price ?? findDefaultPrice(each.service, planYear),
      })),
    })),
    defaultPrices: Object.keys(serviceNames)
      .filter(hasDefaultPrice)
      .map((service) => ({ service, name: serviceNames[service], price: prices[service] })),
  };
}

/** Returns a person's named year, followed by their own list. */
export const listCare = ({ careYear, care = [] }: QuotePerson, planYear: number): readonly Care[] =>
  careYear === undefined ? care : [...findCareYear(careYear, planYear), ...care];

/** Fewer months have their share of the care, even if that is part of a visit. A birth keeps all of its care. */
export function listUses(person: QuotePerson, planYear: number, insulinCap?: InsulinCap, months = 12): Use[] {
  const { careYear } = person;
  const presetLength = careYear === undefined ? 0 : findCareYear(careYear, planYear).length;
  const presetMonths = careYear === 'birth' ? 12 : months;
  return listCare(person, planYear).map(
    ({ service, count: yearly = 1, days, price = findDefaultPrice(service, planYear) }, at) => {
      const count = at < presetLength ? (yearly * presetMonths) / 12 : shrinkCount(yearly, months);
      if (price === undefined)
        throw new RangeError('Care without a price must be refused before it is quoted.');
      if (service !== 'insulin') return { service, count, days, price: toCents(price), cap: undefined };
      // Which insulin it is, and so its tier, is not known.
      const paidAs = 'preferred-brand-drugs';
      return { service: paidAs, count, days, price: toCents(price), cap: applyCap(insulinCap, paidAs) };
    },
  );
}
