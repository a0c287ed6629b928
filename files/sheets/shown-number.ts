import { format, getFormatDateInfo, isPercentFormat } from 'numfmt';
import type { Cell } from './row.ts';

/** The serial number of March 1, 1900. Earlier ones are off by one, since spreadsheets count a February 29, 1900. */
const firstDay = 61;
const lastDay = 2_958_465;

/** The usual formats of amounts, which need no formatter: it would take most of the time of a large sheet. */
const plainAmount = /^(?:"\$"|\\?\$)?(?:#,##)?0(?:\.0+)?(?:_\))?(?:;|$)/;

/**
 * Converts a numeric cell according to its number format: 0.2 with the format `0%` becomes `20%`. Returns a fault if
 * the displayed digits differ from the value by more than rounding, as in `1.5M` for 1,500,000.
 */
export function showNumber(value: number, pattern: string, date1904: boolean): Cell {
  const exact = write(value);
  // Spreadsheets keep 15 digits, so longer numbers, such as IDs, have lost their last digits.
  if (Math.abs(value) >= 1e15) return fault(exact);
  if (pattern === 'General' || (value > 0 && plainAmount.test(pattern))) return number(exact);
  // Currencies do not change what a number means.
  const shown = format(pattern.replace(/\[\$[^\]]*\]|\\?\p{Sc}/gu, ''), value, { throws: false }).trim();
  const { type, day, month, year } = getFormatDateInfo(pattern);
  if (type !== 'none') {
    const serial = Math.floor(value) + (date1904 ? 1462 : 0);
    const isDay = (day || month || year) && serial >= firstDay && serial <= lastDay;
    return isDay ? number(toDay(serial)) : fault(shown);
  }
  const [, before = '', digits, after = ''] = /^([^\d.]*)(\.?\d[\d,.]*(?:E[+-]\d+)?)(.*)$/.exec(shown) ?? [];
  if (digits === undefined) {
    if (/\p{L}/u.test(shown)) return number(shown);
    // Accounting formats show zero as a dash.
    return value === 0 && shown === '-' ? number(exact) : fault(exact);
  }
  const isCode = /^0\d/.test(digits) || /\d/.test(after);
  if (isCode && !digits.includes('.') && Number(shown.replace(/\D/g, '')) === value) return number(shown);
  const meant = isPercentFormat(pattern) && after.includes('%') ? value * 100 : value;
  const sign = /[-(]/.test(before) ? -1 : 1;
  if (/\d/.test(after) || !isEqualWhenRounded(meant * sign, digits)) return fault(shown);
  const unit = (before + after).replace(/[-()\s]/g, '');
  return number(/^%?$/.test(unit) ? write(meant) + unit : before + write(Math.abs(meant)) + after);
}

const number = (text: string): Cell => ({ kind: 'number', text });
const fault = (text: string): Cell => ({ kind: 'fault', text });

/** Rounds away floating-point noise, as spreadsheets do. */
function write(value: number): string {
  const text = String(value);
  return text.length <= 15 ? text : String(Number(value.toPrecision(15)));
}

/** Whether the displayed `digits` equal `value`, apart from rounding. */
function isEqualWhenRounded(value: number, digits: string): boolean {
  const [, decimals = '', exponent = '0'] = /(?:\.(\d*))?(?:E([+-]\d+))?$/.exec(digits) ?? [];
  const half = 0.5 * 10 ** (Number(exponent) - decimals.length);
  return Math.abs(Number(digits.replaceAll(',', '')) - value) <= half * 1.000001;
}

const toDay = (serial: number): string =>
  new Date(Date.UTC(1899, 11, 30 + serial)).toISOString().slice(0, 10);
