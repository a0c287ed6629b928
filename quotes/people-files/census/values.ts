/** Readers for the cells that only a census has. Each returns undefined for a text that it does not know. */
import { readAmount, readYesNo, readZipCode } from '../../../files/sheets/cells.ts';
import type { Notation } from '../../../files/sheets/notation.ts';
import * as words from './vocabulary/cells.ts';
import { isOneOf, toReader } from './vocabulary/phrases.ts';
import { benefitFillers, departures, medical, otherBenefits } from './vocabulary/topics.ts';

export const { hoursPerYear } = words;

export type Relationship = (typeof words.relationships)[number][0];
export type Coverage = (typeof words.coverages)[number][0];

/** `S` is missing: it may be a subscriber, a spouse or a son. */
export const readRelationship = toReader<Relationship>(words.relationships);

const readTobaccoWords = toReader(words.tobaccoUse);
export const readTobacco = (text: string): boolean | undefined => readYesNo(text) ?? readTobaccoWords(text);

const readInitials = toReader([
  [true, 'm d/v, m d v/l, m d v l'],
  [false, 'd v [l]'],
]);

/** Reads a list of benefits, such as `Medical, Dental` or `M/D/V`, and returns whether medical coverage is among them. */
export function readBenefits(text: string): boolean | undefined {
  if (text === '') return undefined;
  const rest = otherBenefits.removeFrom(text);
  // `MD` is also a state and a degree.
  if (benefitFillers.removeFrom(medical.removeFrom(rest)) !== '')
    return text.toUpperCase() === 'MD' ? undefined : readInitials(text);
  return medical.isIn(rest) || (otherBenefits.isIn(text) ? false : undefined);
}

/** Whether a text such as `Ibis Dental PPO` names another benefit, and not medical coverage. */
export const namesOtherBenefit = (text: string): boolean =>
  readInitials(text) === false || (otherBenefits.isIn(text) && !medical.isIn(otherBenefits.removeFrom(text)));

/** `Waived dental` says nothing about medical coverage. */
const ifMedical =
  <Value>(read: (text: string) => Value | undefined) =>
  (text: string): Value | undefined => {
    const value = read(text);
    return value !== undefined && otherBenefits.isIn(text) ? undefined : value;
  };

const readCoverageWords = ifMedical(toReader<Coverage>(words.coverages));

export function readCoverage(text: string): Coverage | undefined {
  const coverage = readCoverageWords(text);
  const hasMedical = coverage === undefined ? readBenefits(text) : undefined;
  if (hasMedical === undefined) return coverage;
  return hasMedical ? 'any' : 'waived';
}

export const isTier = (text: string): boolean => !['waived', 'any', undefined].includes(readCoverage(text));

const isWaiver = isOneOf(words.waivers);
export const readWaived = ifMedical((text) => isWaiver(text) || readYesNo(text));

const readStatusWords = ifMedical(toReader(words.statuses));

/** A code may come first: `T - Terminated`. */
export const readStatus = (text: string) => readStatusWords(text.slice(text.startsWith(' - ', 1) ? 4 : 0));

/** Whether a status such as `Full-time` stays the same when someone leaves. */
export const describesJob = isOneOf(words.jobKinds);

/** Whether a text, which may be a remark, says that someone has left or is not an employee. */
export const saysGone = (text: string): boolean => !text.includes('@') && departures.isIn(text);

const personalCodes = [toReader(words.sexes), toReader(words.maritalStatuses)];

/** Whether a column's values are sexes, such as `M, F`, or marital statuses, such as `M, S, W`. */
export const arePersonal = (values: readonly string[]): boolean =>
  personalCodes.some((read) => values.every(read) && values.some((text) => read(text) === 'certain'));

/** Finds an ID such as `12345TX0010001-01` in a text. The variant may be missing, or lack its hyphen. */
export function findHiosId(text: string): string | undefined {
  const [, id, variant] = /\b(\d{5}[A-Z]{2}\d{7})(?:\s?[-\u2013]?\s?(\d\d))?(?![\w-])/i.exec(text) ?? [];
  return id && id.toUpperCase() + (variant === undefined ? '' : `-${variant}`);
}

/** Also reads ZIP+4 with a space or without a separator, whose leading zero may be lost, too. */
export function readLongZipCode(text: string): string | undefined {
  const [, first] = /^(\d{3,5})[- ]\d{4}$/.exec(text) ?? /^(\d{4,5})\d{4}$/.exec(text) ?? [];
  return readZipCode(first ?? text);
}

/** Returns how many of a unit of pay are in a year. */
export const readPayUnit = toReader<number>(words.payUnits);

const readPayKind = toReader(words.payKinds);

/** Reads a unit of pay, or a kind of pay that has none, such as `Salary` or `Non-exempt`. */
export const readPayType = (text: string): number | 'salary' | 'unstated' | undefined =>
  readPayUnit(text) ?? readPayKind(text);

export const readExempt = toReader(words.exemptions);

export interface Pay {
  readonly amount: number;
  /** Undefined unless the cell names a unit. */
  readonly timesPerYear: number | undefined;
}

/** Reads `$52,000`, `52000.00 USD`, `52k` or `$20.50/hr`. */
export function readPay(text: string, notation: Notation): Pay | undefined {
  const [, number = '', thousands, unit = ''] =
    /^([^a-z/]+(?:e\+\d+)?)(k\b)?(.*)$/i.exec(text.replace(/\s*\bUSD\b\s*/i, '')) ?? [];
  const amount = readAmount(number.trim(), notation);
  const timesPerYear = readPayUnit(unit);
  if (amount === undefined || (unit !== '' && timesPerYear === undefined)) return undefined;
  return { amount: thousands === undefined ? amount : amount * 1_000, timesPerYear };
}
