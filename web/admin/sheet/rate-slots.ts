/** The single rates of a rating area: one for each age, tobacco age, and family tier. */

import { nameTier } from '../../../files/checks/rate-names.ts';
import { toMoney } from '../../../src/plan/care/cost-sharing.ts';
import { fromCents, toCents } from '../../../src/plan/money.ts';
import { type AgeList, type AreaRates, findRate, unknownLists } from '../../../src/plan/rates/area-rates.ts';
import { present } from '../../../src/plan/rates/make.ts';
import { familyTiers } from '../../../src/plan/rating/household.ts';
import { ageBands, listBandRates } from '../../../src/plan/rating/premium.ts';
import { readUnrounded } from './cost-fields.ts';
import { type Slot, toParse, withProperty } from './field.ts';

export type RateSlot = Slot<AreaRates, number>;

export const showRate = (rate: number | undefined): string => toMoney(rate).replace(/^\$[\d,]+$/, '$&.00');

/** Rounds to the cent, because a spreadsheet's formulas do not. */
export function readRate(text: string): number | undefined {
  // Elsewhere, the point in `412.345` might separate thousands. But no monthly rate is that high.
  const cents = toCents(readUnrounded(text.replace(/^\$?\d{2,3}\.\d{3}$/, '$&0')) ?? 0);
  return cents > 0 ? fromCents(cents) : undefined;
}

const asRate = { show: showRate, parse: toParse(readRate, 'Enter a rate, such as $412.50.') };

/**
 * A stored rate holds until the next age that has one, so older ages get their own, or are marked as unknown. Only
 * 21 to 24 stay together if they are stored together: the federal curve gives them one rate.
 */
function writeRate(rates: AreaRates, list: AgeList, edited: number, value: number | undefined): AreaRates {
  const stored = rates[list] ?? {};
  const next = ageBands.find((age) => age > edited && age in stored);
  const last = edited === 21 && next === 25 ? 24 : edited;
  const before = listBandRates(stored, rates[unknownLists[list]]);
  const prices: Record<string, number> = {};
  const unknown: number[] = [];
  let running: number | undefined;
  for (const [band, age] of ageBands.entries()) {
    const rate = age >= edited && age <= last ? value : before[band];
    if (typeof rate === 'number') {
      if (rate !== running || age in stored) prices[age] = rate;
      running = rate;
    } else if (running !== undefined || rate === 'unknown') unknown.push(age);
  }
  const hasRates = running !== undefined;
  return present({
    ...rates,
    [list]: hasRates ? prices : undefined,
    [unknownLists[list]]: hasRates && unknown.length > 0 ? unknown : undefined,
  });
}

const toAgeSlot = (list: AgeList, age: number, name: string): RateSlot => ({
  key: `${list}/${age}`,
  name,
  read: (rates) => findRate(rates, age, list),
  write: (rates, rate) => writeRate(rates, list, age, rate),
  ...asRate,
});

const wideBands = new Map([
  [0, '0–14'],
  [64, '64+'],
]);

export const ageRows = ageBands.map((age) => {
  const name = `Age ${wideBands.get(age) ?? age}`;
  return {
    age,
    regular: toAgeSlot('prices', age, name),
    tobacco: toAgeSlot('tobaccoPrices', age, `${name} with tobacco`),
  };
});

export const tierSlots = familyTiers.map(
  (tier): RateSlot => ({
    key: `familyPrices/${tier}`,
    name: nameTier(tier).replace(/^./, (letter) => letter.toUpperCase()),
    read: ({ familyPrices }) => familyPrices?.[tier],
    write: (rates, rate) => ({ ...rates, familyPrices: withProperty(rates.familyPrices ?? {}, tier, rate) }),
    ...asRate,
  }),
);

export const rateSlots = [...ageRows.flatMap(({ regular, tobacco }) => [regular, tobacco]), ...tierSlots];
