/**
 * Serializes plans faster than a plain `JSON.stringify`. Rate tables have numeric keys, which make that function take
 * its slow path for the whole plan. So rates are serialized separately. Their text is cached, because the versions of a
 * plan with different cost sharing have the same rates.
 */
import { canonical } from '../../src/lib/json/canonical.ts';
import type { Plan, Premium } from '../../src/plan/types.ts';

function makeWriter(write: (value: unknown) => string) {
  const texts = new WeakMap<Premium, string>();
  const writePremium = (premium: Premium): string => {
    const text = texts.get(premium) ?? write(premium);
    texts.set(premium, text);
    return text;
  };
  return (properties: readonly (readonly [string, unknown])[], premiums: readonly Premium[] = []): string => {
    const parts = properties
      .filter(([, value]) => value !== undefined)
      .map(
        ([name, value]) =>
          `"${name}":${name === 'premiums' ? `[${premiums.map(writePremium)}]` : write(value)}`,
      );
    return `{${parts}}`;
  };
}

const writePlain = makeWriter(JSON.stringify);
const writeCanonical = makeWriter(canonical);

/** Returns the same as `JSON.stringify`. */
export const toText = (plan: Plan): string => writePlain(Object.entries(plan), plan.premiums);

/** Returns the same as `canonical`. */
export function toCanonicalText(plan: Plan): string {
  const properties = Object.entries(plan).sort(([a], [b]) => (a < b ? -1 : 1));
  return writeCanonical(properties, plan.premiums);
}

export const hashPlan = (plan: Plan): number | bigint => Bun.hash(toCanonicalText(plan));

const openingBrace = 0x7b;

/** Returns `hashPlan` for a line `{"revision":…,"plan":{…}}` of an export, whose plan is already in canonical JSON. */
export const hashExported = (line: Uint8Array): number | bigint =>
  Bun.hash(line.subarray(line.indexOf(openingBrace, 1), -1));
