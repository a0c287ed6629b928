/** The rows of rates: one for each rating area and period. Typing into a row scales all its rates. */

import { readKey } from '../../../src/plan/document/difference.ts';
import { fromCents, takeShare, toCents } from '../../../src/plan/money.ts';
import { type AreaRates, describeScaling, findBaseRate } from '../../../src/plan/rates/area-rates.ts';
import { present } from '../../../src/plan/rates/make.ts';
import { listCounties } from '../../../src/plan/rates/stated-rates.ts';
import type { Plan, Premium } from '../../../src/plan/types.ts';
import { readUnrounded } from './cost-fields.ts';
import { type Field, type Reading, uniqueFields } from './field.ts';
import { rateSlots, showRate } from './rate-slots.ts';

export type Places = Pick<Premium, 'counties' | 'zipCodes'>;

export interface RateField extends Field<AreaRates> {
  /** The area without its rates. */
  readonly premium: Premium;
  readonly places: Field<Places>;
  /** The key that one more table for this area and period would have. */
  readonly nextKey: string;
}

export function scale(rates: AreaRates, factor: number): AreaRates {
  const each = (prices: Readonly<Record<string, number>> | undefined) =>
    prices &&
    Object.fromEntries(
      Object.entries(prices).map(([key, price]) => [key, fromCents(takeShare(toCents(price), factor))]),
    );
  const { prices, tobaccoPrices, familyPrices } = rates;
  return {
    ...rates,
    ...present({
      prices: each(prices),
      tobaccoPrices: each(tobaccoPrices),
      familyPrices: each(familyPrices),
    }),
  };
}

/** Reads `-5%` as 0.95. Without a sign, `95%` could mean two things. */
export function readFactor(text: string): number | undefined {
  const [, sign, digits] = /^([-+−–]) ?(\d+(?:\.\d+)?|\.\d+) ?%$/.exec(text) ?? [];
  const factor = (100 + (sign === '+' ? 1 : -1) * Number(digits)) / 100;
  return factor > 0 ? factor : undefined;
}

function parseRates(text: string, shown: AreaRates | undefined, stored?: AreaRates): Reading<AreaRates> {
  // A second percentage replaces the first, but corrections of single rates are kept.
  const rates = shown && stored && describeScaling(stored, shown) ? stored : shown;
  const base = rates && findBaseRate(rates);
  if (rates === undefined || !base)
    return { error: 'There is no rate to scale. Enter the single rates first.' };
  const factor = readFactor(text) ?? (readUnrounded(text) ?? 0) / base;
  return toCents(base * factor) > 0
    ? { value: scale(rates, factor) }
    : { error: 'Enter a rate, such as $412.50, or a change, such as -5% or +2.5%.' };
}

const toKey = ({ ratingArea, validFrom }: Premium) => readKey(present({ ratingArea, validFrom }), true);

function split({ prices, tobaccoPrices, familyPrices, unknownAges, unknownTobaccoAges, ...area }: Premium) {
  return { area, rates: present({ prices, tobaccoPrices, familyPrices, unknownAges, unknownTobaccoAges }) };
}

const nameTable = (position: number) => (position === 0 ? '' : `, table ${position + 1}`);

/** @param position an area can have several tables for one period, each for other counties */
export function toRateField(premium: Premium, position: number): RateField {
  const { ratingArea, validFrom } = premium;
  const origin = { kind: 'rates', premium, position } as const;
  const key = `/premiums/${toKey(premium)}${nameTable(position)}`;
  const name = `${ratingArea === 0 ? 'Statewide rate' : `Rating area ${ratingArea}`}${validFrom ? ` from ${validFrom}` : ''}${nameTable(position)}`;
  const find = ({ premiums = [] }: Plan) =>
    premiums.filter((each) => each.ratingArea === ratingArea && each.validFrom === validFrom)[position];
  const replace = (plan: Plan, ...tables: Premium[]): Plan => {
    const { premiums = [] } = plan;
    const found = find(plan);
    return {
      ...plan,
      premiums: premiums.toSpliced(found ? premiums.indexOf(found) : premiums.length, 1, ...tables),
    };
  };
  const places: Field<Places> = {
    key: `${key}/counties`,
    name: `${name}, counties`,
    origin,
    read(plan) {
      const found = find(plan);
      return found && present({ counties: found.counties, zipCodes: found.zipCodes });
    },
    write(plan, value) {
      const found = find(plan);
      if (found === undefined) return plan;
      const { counties, zipCodes, ...others } = found;
      return replace(plan, { ...others, ...value });
    },
    show: (value) => listCounties(value).join(', '),
    parse: () => ({ error: 'Select Counties to change these.' }),
  };
  return {
    key,
    nextKey: `/premiums/${toKey(premium)}${nameTable(position + 1)}`,
    name,
    origin,
    premium,
    places,
    slots: rateSlots,
    read(plan) {
      const found = find(plan);
      return found && split(found).rates;
    },
    write: (plan, rates) =>
      rates ? replace(plan, { ...split(find(plan) ?? premium).area, ...rates }) : replace(plan),
    show: (rates) => showRate(findBaseRate(rates)),
    parse: parseRates,
  };
}

function listOwnFields({ premiums = [] }: Plan): RateField[] {
  const counts = new Map<string, number>();
  return premiums.map((premium) => {
    const position = counts.get(toKey(premium)) ?? 0;
    counts.set(toKey(premium), position + 1);
    return toRateField(split(premium).area, position);
  });
}

export const listRateFields = (plans: readonly Plan[]): RateField[] =>
  uniqueFields(plans.flatMap(listOwnFields));

export const isRateField = (field: Field): field is RateField => 'premium' in field;
