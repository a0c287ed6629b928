/** What shows the unit of pay if its cell names none: the header, or else the amount's size. */
import { squash } from '../../../files/sheets/squash.ts';
import { splitRemark } from './columns.ts';

/** Pay without a unit is read by its size. Between these amounts, it is unclear. */
export const unlabeledPay = { maxHourly: 100, minYearly: 15_000 };

const headerUnits = ['daily', 'biweekly', 'weekly', 'semimonthly', 'quarterly'];

/** Returns the part of a header that may name a unit, such as `weekly` in `Weekly pay`. Empty if there is none. */
export const findUnitWords = (header: string): string =>
  splitRemark(header).remark || (headerUnits.find((word) => squash(header).includes(word)) ?? '');
