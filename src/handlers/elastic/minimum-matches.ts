import type { Json } from '../../lib/json/value.ts';
import { member } from '../compiler/compilation.ts';
import type { Translation } from './translation.ts';

/** Returns how many of some optional clauses must match. */
export type CountRequired = (optional: number) => number;

const rulePattern = /^(?:(\d{1,3})<)?(-?\d{1,3})(%?)$/;

/**
 * Reads `minimum_should_match`, a number or a percentage. A negative value says how many clauses may fail to match.
 * `2<75% 9<-3` requires all of up to 2 clauses, 75% of 3 to 9 clauses, and all but three of 10 or more.
 *
 * @param at the pointer of the object that contains the option
 */
export function readMinimum(
  translation: Translation,
  given: Json | undefined,
  at: string,
): CountRequired | undefined {
  if (given === undefined) return undefined;
  const texts = typeof given === 'object' ? [''] : String(given).trim().split(/\s+/);
  const rules = texts.map((text) => rulePattern.exec(text));
  if (rules.some((rule) => rule === null || (rules.length > 1 && rule[1] === undefined))) {
    translation.fault(
      member(at, 'minimum_should_match'),
      'must be a whole number or a percentage, such as 2, -1, "75%", or "2<75%"',
    );
    return undefined;
  }
  return (optional) => {
    const rule = rules.findLast((each) => optional > Number(each?.[1] ?? -1));
    if (!rule) return optional;
    const [, , amount, percentSign] = rule;
    const count = percentSign ? (optional * Number(amount)) / 100 : Number(amount);
    return Math.max(Math.trunc(count) + (count < 0 ? optional : 0), 0);
  };
}
