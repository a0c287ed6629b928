/** Readers for the cells that only a census has. Each returns undefined for a text that it does not know. */
import { readAmount, readYesNo, readZipCode } from '../sheets/cells.ts';
import { squash } from '../sheets/header.ts';
import type { Notation } from '../sheets/notation.ts';

export type Relationship = 'self' | 'spouse' | 'dependent';

/** Returns a reader that finds the first value whose pattern matches a text without its case and punctuation. */
function byPattern<Value>(patterns: readonly (readonly [RegExp, Value])[]) {
  return (text: string): Value | undefined => {
    const plain = squash(text);
    return patterns.find(([pattern]) => pattern.test(plain))?.[1];
  };
}

/** The numbers are those of X12 834 enrollment files. `S` is missing: it may be a subscriber or a spouse. */
export const readRelationship = byPattern<Relationship>([
  [/^(?:e|ee|emp|employee|self|sub|subscriber|primary|insured|owner|18)$/, 'self'],
  [/^(?:sp|sps|spouse|wife|husband|dp|(?:domestic|life)?partner|0?1|53)$/, 'spouse'],
  [
    /^(?:[cd]|ch\d?|chd|dep|dependent|son|daughter|(?:step|foster|adopted|disabled|dependent)?child(?:ren|\d)?|step(?:son|daughter)|19)$/,
    'dependent',
  ],
]);

export const readTobacco = (text: string): boolean | undefined => readYesNo(text) ?? readTobaccoWords(text);

const readTobaccoWords = byPattern([
  [/^(?:nt|ns|never|no[nt]?(?:tobacco|smoker|user)(?:user)?)$/, false],
  [/^(?:x|t|tobacco(?:user)?|smoker|user)$/, true],
]);

/** Who enrolls. `any`: whoever is listed. */
export type Coverage = 'waived' | 'employee' | 'spouse' | 'children' | 'family' | 'any';

const employee = '(?:e|ee|emp|employee|self|subscriber)';
const employeeAnd = (others: string) => new RegExp(`^(?:${employee}(?:and|plus)?(?:${others}))$`);

export const readCoverage = byPattern<Coverage>([
  [
    /^(?:w[cpo]?|waiv.*|declin.*|opt(?:ed)?out|no?|false|none|nocoverage|notenroll.*|ne|ineligible|noteligible)$/,
    'waived',
  ],
  [new RegExp(`^(?:${employee}(?:only)?|eo|single|individual)$`), 'employee'],
  [employeeAnd('s|sp|spouse|(?:domestic)?partner'), 'spouse'],
  [employeeAnd('[1-9]?(?:c|ch|child|children)'), 'children'],
  [employeeAnd('f|fam|family|sc|spouse(?:and)?child(?:ren)?|[1-9]|one|dependents?'), 'family'],
  [/^(?:f|fa|fam|family)$/, 'family'],
  [/^(?:y|yes|x|true|enroll(?:ed|ing)?|elect(?:ed)?|covered|active|cobra|medical)$/, 'any'],
]);

export const saysWaived = (text: string): boolean => /^(?:waiv|declin)/i.test(text);

export const readWaived = (text: string): boolean | undefined =>
  /^[wx]$/i.test(text) || saysWaived(text) || readYesNo(text);

/** Whether an employment status says that the person is not offered coverage. */
export const hasLeft = (status: string): boolean =>
  /^(?:t|term|termed|terminated|inactive|separated|deceased|ineligible|noteligible)$/.test(squash(status));

/** Also reads ZIP+4 with a space or without a separator, whose leading zero may be lost, too. */
export function readLongZipCode(text: string): string | undefined {
  const [, first] = /^(\d{3,5})[- ]\d{4}$/.exec(text) ?? /^(\d{4,5})\d{4}$/.exec(text) ?? [];
  return readZipCode(first ?? text);
}

/** The rate-of-pay safe harbor counts 130 hours a month, whatever the employee works (26 CFR 54.4980H-5(e)(2)(iii)). */
export const hoursPerYear = 130 * 12;

/** Returns how many of a unit of pay are in a year. */
export const readPayUnit = byPattern([
  [/^(?:per|an?)?(?:h|hr|hour|hourly)$/, hoursPerYear],
  [/^(?:per|a)?(?:wk|week|weekly)$/, 52],
  [/^(?:biweekly|every(?:2|two)weeks|everyotherweek)$/, 26],
  [/^(?:semimonthly|twiceamonth)$/, 24],
  [/^(?:per|a)?(?:mo|month|monthly)$/, 12],
  [/^(?:per|a)?(?:yr|year|yearly|annual|annually|annum)$/, 1],
]);

export interface Pay {
  readonly amount: number;
  /** Undefined unless the cell names a unit. */
  readonly timesPerYear: number | undefined;
}

/** Reads `$52,000`, `52k` or `$20.50/hr`. */
export function readPay(text: string, notation: Notation): Pay | undefined {
  const [, number = '', thousands, unit = ''] = /^([^a-z/]+(?:e\+\d+)?)(k\b)?(.*)$/i.exec(text) ?? [];
  const amount = readAmount(number.trim(), notation);
  const timesPerYear = readPayUnit(unit);
  if (amount === undefined || (unit !== '' && timesPerYear === undefined)) return undefined;
  return { amount: thousands === undefined ? amount : amount * 1_000, timesPerYear };
}
