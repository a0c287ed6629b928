/** Whether the rates of one rating area vary only as the law allows (45 CFR 147.102(a)(1)). */

import { toMoney } from '../../src/plan/care/cost-sharing.ts';
import { adultAge } from '../../src/plan/rating/household.ts';
import { ageBands } from '../../src/plan/rating/premium.ts';
import type { Premium } from '../../src/plan/types.ts';
import { ageCurve, followsFederalCurve } from './age-curve.ts';
import type { Fault } from './finding.ts';
import type { Subject } from './subject.ts';

/** A rate that a table states. Ages between two of them are not judged, so that a table of a few ages passes. */
interface Stated {
  readonly age: number;
  readonly rate: number;
  /** The age's multiple of the rate at 21 on the federal curve. */
  readonly factor: number;
}

type Flaw = Pick<Fault, 'code' | 'severity' | 'text' | 'rate'>;

export const nameArea = ({ ratingArea, validFrom = '' }: Premium): string =>
  `Rating area ${ratingArea}${validFrom === '' || validFrom.endsWith('-01-01') ? '' : ` from ${validFrom}`}`;

/** The place of a finding about these rates. */
export const toArea = ({ ratingArea, validFrom }: Premium) => ({ ratingArea, validFrom });

export function checkRateTable(premium: Premium, { plan, kind }: Subject): Fault[] {
  const stated = listStated(premium);
  const ages = followsFederalCurve(plan, kind) ? checkFederalCurve(stated) : checkOwnCurve(stated);
  return [ages ?? checkLevel(stated, premium), checkTobacco(stated, premium)].flatMap((flaw) =>
    flaw ? { ...flaw, ...toArea(premium), text: `${nameArea(premium)}: ${flaw.text}` } : [],
  );
}

function listStated({ prices = {}, lastAge = Number.POSITIVE_INFINITY }: Premium): Stated[] {
  const stated: Stated[] = [];
  ageBands.forEach((age, band) => {
    const rate = prices[age];
    if (rate !== undefined && age <= lastAge)
      stated.push({ age, rate, factor: (ageCurve[band] ?? 0) / 1000 });
  });
  return stated;
}

/** Insurers round their factors and rates, some to whole dollars. */
const findSlack = (rate: number): number => Math.max(0.0025 * rate, Number.isInteger(rate) ? 1 : 0.01);

const nameRate = ({ age, rate }: Stated): string => `the rate at age ${age} is ${toMoney(rate)}`;

function checkFederalCurve(stated: readonly Stated[]): Flaw | undefined {
  // A plan need not rate by age.
  if (stated.every(({ rate }) => rate === stated[0]?.rate)) return undefined;
  const listOff = (base: number) =>
    stated.filter(({ rate, factor }) => Math.abs(rate - base * factor) > findSlack(rate));
  const atAdultAge = stated.find(({ age }) => age === adultAge);
  if (atAdultAge !== undefined && listOff(atAdultAge.rate).length === 0) return undefined;
  // The rate at 21 may itself be the typo, so the median of all ages decides.
  const base = Float64Array.from(stated, ({ rate, factor }) => rate / factor).sort()[stated.length >> 1] ?? 0;
  const [first, ...others] = listOff(base);
  if (first === undefined) return undefined;
  const more = others.length === 0 ? '' : ` In all, ${others.length + 1} ages are off the curve.`;
  const text = `${nameRate(first)}, but the federal age curve gives ${toMoney(base * first.factor)}.${more}`;
  return { code: 'age-curve', severity: 'illegal', rate: `prices/${first.age}`, text };
}

function checkOwnCurve(stated: readonly Stated[]): Flaw | undefined {
  const base = stated.findLast(({ age }) => age <= adultAge);
  for (const [at, each] of stated.entries()) {
    const flaw = { code: 'age-curve', severity: 'illegal', rate: `prices/${each.age}` } as const;
    const [younger, slack] = [stated[at - 1], findSlack(each.rate)];
    if (younger !== undefined && each.rate + slack < younger.rate)
      return {
        ...flaw,
        text: `${nameRate(each)}, less than the ${toMoney(younger.rate)} at age ${younger.age}.`,
      };
    if (base !== undefined && each.age > adultAge && each.rate > 3 * base.rate + slack)
      return {
        ...flaw,
        text: `${nameRate(each)}, more than three times the ${toMoney(base.rate)} at age ${adultAge}.`,
      };
  }
  return undefined;
}

/** No curve notices a digit too many or too few in the rate from which all ages were scaled. In dollars a month. */
const usualAdultRates = { lowest: 100, highest: 2000 };

function checkLevel(stated: readonly Stated[], { familyPrices }: Premium): Flaw | undefined {
  const flaw = { code: 'odd-rate', severity: 'unusual' } as const;
  const { lowest, highest } = usualAdultRates;
  const rate = familyPrices?.adult ?? stated.findLast(({ age }) => age <= adultAge)?.rate;
  if (rate === undefined) return undefined;
  if (rate < lowest || rate > highest) {
    const text = `the rate at age ${adultAge} is ${toMoney(rate)}. Nearly all plans charge between ${toMoney(lowest)} and ${toMoney(highest)}.`;
    return { ...flaw, text };
  }
  // The lowest factor on any state's curve is 0.635. Next to family tiers, a child's rate follows other rules.
  const [youngest] = stated;
  if (familyPrices !== undefined || youngest === undefined || youngest.rate >= rate / 2) return undefined;
  return {
    ...flaw,
    rate: `prices/${youngest.age}`,
    text: `${nameRate(youngest)}, less than half of the ${toMoney(rate)} at age ${adultAge}.`,
  };
}

function checkTobacco(stated: readonly Stated[], { tobaccoPrices }: Premium): Flaw | undefined {
  if (tobaccoPrices === undefined) return undefined;
  for (const { age, rate } of stated) {
    const tobacco = tobaccoPrices[age];
    if (tobacco === undefined || (tobacco >= rate && tobacco <= 1.5 * rate + findSlack(tobacco))) continue;
    const [severity, relation] =
      tobacco < rate ? (['unusual', 'less than'] as const) : (['illegal', 'more than 1.5 times'] as const);
    const text = `the tobacco rate at age ${age} is ${toMoney(tobacco)}, ${relation} the regular ${toMoney(rate)}.`;
    return { code: 'tobacco-rate', severity, rate: `tobaccoPrices/${age}`, text };
  }
  return undefined;
}
