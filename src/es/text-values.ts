/** Reads the numbers, dates, and timestamps that are stored or searched for as texts. */
import type { FieldValue } from '../plan/document/tree.ts';

/** A double keeps this many decimal digits. */
const maxDigits = 15;
const dayMs = 86_400_000;

/** A text counts as a number if it is a plain decimal that loses no digit. So `02134` and `1e3` are only texts. */
export const readNumber = (value: FieldValue): number | undefined =>
  typeof value === 'string' && /^-?0\d/.test(value) ? undefined : readPaddedNumber(value);

/** Like `readNumber`, but also reads a code with leading zeros. */
export function readPaddedNumber(value: FieldValue): number | undefined {
  const isNumber =
    typeof value === 'string'
      ? /^-?\d+(?:\.\d+)?$/.test(value) && value.replaceAll(/\D/g, '').length <= maxDigits
      : typeof value === 'number';
  if (!isNumber) return undefined;
  // Turn -0 into 0, as JSON does. Otherwise, the audit would always find the indexed document different from the plan.
  return Number(value) === 0 ? 0 : Number(value);
}

export const isDigits = (value: FieldValue): boolean => typeof value === 'string' && /^\d+$/.test(value);

/** Whether a date exists. Parsing alone does not tell, because JavaScript reads February 30 as a day in March. */
const isInCalendar = (date: string): boolean => new Date(date).toJSON()?.startsWith(date) === true;

export const isDate = (value: FieldValue): boolean =>
  typeof value === 'string' && /^(?!0000)\d{4}-\d\d-\d\d$/.test(value) && isInCalendar(value);

/** ISO 8601, also with the space that RFC 3339 §5.6 allows, and that Python and SQL databases write. */
const timestampForm =
  /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?::(\d\d)(?:[.,](\d{1,9}))?)?(?:Z|([+-]\d\d)(?::?(\d\d))?)?$/i;

/** Returns the milliseconds since 1970 of a date with a time. Without a zone, it is in UTC. */
export function readTimestamp(value: FieldValue): number | undefined {
  const [, date, minute, second = '00', fraction = '', zoneHours = '+00', zoneMinutes = '00'] =
    timestampForm.exec(String(value)) ?? [];
  if (date === undefined || !isInCalendar(date)) return undefined;
  const millisecond = fraction.padEnd(3, '0').slice(0, 3);
  const ms = Date.parse(`${date}T${minute}:${second}.${millisecond}${zoneHours}:${zoneMinutes}`);
  return Number.isNaN(ms) ? undefined : ms;
}

/** Like `readTimestamp`, but also reads a date, as its midnight in UTC. */
export const readInstant = (value: FieldValue): number | undefined =>
  isDate(value) ? Date.parse(String(value)) : readTimestamp(value);

/** As in Elasticsearch, these bounds stand for the end of what they name, so `lte` with a date includes that whole day. */
export const roundsUp = (bound: string): boolean => bound === 'gt' || bound === 'lte';

/**
 * Like `readInstant`, for the bound of a range.
 *
 * @param bound such as `gte`
 */
export function readInstantBound(value: FieldValue, bound: string): number | undefined {
  const ms = readInstant(value);
  if (ms === undefined || !roundsUp(bound)) return ms;
  const [, , minute, second, fraction] = timestampForm.exec(String(value)) ?? [];
  if (minute === undefined) return ms + dayMs - 1;
  if (second === undefined) return ms + 59_999;
  return fraction === undefined ? ms + 999 : ms;
}
