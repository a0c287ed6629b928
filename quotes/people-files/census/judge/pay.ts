/** Finds columns that could change the pay or the income. Small-group premiums depend on neither. */
import { american } from '../../../../files/sheets/notation.ts';
import type { Column } from '../columns.ts';
import { describesJob, hoursPerYear, readExempt, readPay, readPayType } from '../values.ts';
import { isOneOf, type Topic, toTopic } from '../vocabulary/phrases.ts';
import * as topics from '../vocabulary/topics.ts';
import { askIf, isOnlyAbout, type Judge, most, namesDependent } from './evidence.ts';

const isDollars = (text: string): boolean => ['usd', '$'].includes(text.toLowerCase());
const hourly = toTopic('hourly');
const payKinds = toTopic('hourly, salaried');
const isDay = isOneOf('day');

/** `Employee type: Hourly, Salary` says who is paid by the hour. `Basis: Week` says what an amount is for. */
export const judgeUnits: Judge = ({ header, values, purpose, has, isDescriptive }) => {
  if (purpose === 'small-group') return undefined;
  if (header.includes('currency'))
    return values.every(isDollars) ? 'harmless' : { holds: 'another currency', action: 'ask' };
  const holds = 'units of pay';
  const types = values.map(readPayType);
  const isKind = (type: (typeof types)[number]) => type === hoursPerYear || typeof type === 'string';
  const hasWord = values.some((text, at) => text.length > 2 && isKind(types[at]));
  const areLetters = has('hourlyPay') && values.toSorted().join() === 'H,S';
  if (purpose === 'ichra' && (hasWord || areLetters) && types.every(isKind)) {
    const column = values.every((text) => readExempt(text) !== undefined) ? 'exempt' : 'payType';
    if (types.every((type) => type === 'unstated') && column === 'payType') return 'harmless';
    return has(column) ? 'harmless' : { holds, action: 'use', column };
  }
  // `Class: Full-time hourly` is a status that includes the kind of pay.
  if (purpose === 'ichra' && values.some(hourly.isIn) && values.every(describesJob))
    return { holds, action: 'use', column: 'status' };
  if (has('hourlyPay') && !has('payType') && isOnlyAbout(header, payKinds))
    return { holds, action: 'ask', advice: 'Add a column "Pay type" with Hourly or Salary.' };
  if (isDescriptive || !(has('hourlyPay') || has('pay') || has('income'))) return undefined;
  const hasUnits = most(
    values,
    (text) => topics.unitsOfTime.isIn(text) || isDay(text) || typeof readPayType(text) === 'number',
  );
  // Without a column for it, the unit of an employee's pay is guessed from its size.
  const lacksUnit = purpose === 'ichra' && has('pay') && !has('payType');
  const namesUnits = isOnlyAbout(header, topics.units, topics.pay);
  if (!hasUnits && !(lacksUnit && namesUnits && values.every(({ length }) => length < 3))) return undefined;
  // A frequency is the safer suggestion: unlike a unit, it is not applied to an amount that does not fit it.
  const headerAgrees = namesUnits || isOnlyAbout(header, topics.pay);
  return {
    holds,
    action: askIf(headerAgrees || lacksUnit),
    column: headerAgrees ? 'payFrequency' : undefined,
  };
};

const amounts: readonly (readonly [Column, Topic])[] = [
  ['yearlyPay', topics.yearly],
  ['monthlyPay', toTopic('monthly, [per] month, mo')],
  ['hourlyPay', toTopic('hourly, hrly, [per] hour, hr')],
];
const households = toTopic('household, family, hh');
const incomes = toTopic('income, salar*, wage*, earn*');
const additions = toTopic('other, additional, second, 2');
const notAmounts = toTopic('id, code, group, grade, number, no, hours, date');

/** `Comp annual: 52000` is pay, and `Spouse income` adds to it. `Monthly fee` is neither. */
export const judgeAmounts: Judge = ({ header, values, purpose, has, isDescriptive }) => {
  if (purpose === 'small-group' || isDescriptive || notAmounts.isIn(header)) return undefined;
  if (!most(values, (text) => readPay(text, american) !== undefined)) return undefined;
  const holds = 'amounts';
  if (purpose === 'ichra' && topics.allowances.isIn(header))
    return isOnlyAbout(header, topics.allowances)
      ? { holds, action: 'ask', column: 'allowance' }
      : { holds: 'allowances', action: 'remark' };
  if (!topics.pay.isIn(header) && !topics.extraPay.isIn(header)) return undefined;
  const [column] = amounts.find(([, unit]) => isOnlyAbout(header, unit, topics.pay, households)) ?? [];
  // Only an hourly rate can stand beside another amount. Any other would replace it, not add to it.
  const hasPay = (['income', 'yearlyPay', 'monthlyPay', 'pay'] as const).some(has);
  const isRate = column === 'hourlyPay' || (header.includes('rate') && isOnlyAbout(header, topics.pay));
  if (hasPay && isRate && purpose === 'ichra') return { holds, action: askIf(!has('hourlyPay')), column };
  const isPlain = isOnlyAbout(header, topics.pay, households);
  if (!hasPay)
    return { holds, action: askIf(topics.pay.isIn(header)), column: column ?? (isPlain ? 'pay' : undefined) };
  const adds =
    incomes.isIn(header) &&
    !has('income') &&
    (namesDependent(header) || additions.isIn(header) || households.isIn(header));
  return { holds: 'income', action: askIf(adds), advice: 'If it counts, add it to the income in the file.' };
};
