/**
 * Reads the objects of a request. Only listed options get through, so a client cannot set the internal options of the
 * search compiler (`../compiler/`).
 */
import { isObject, type Json, type JsonObject } from '../../lib/json/value.ts';
import { member } from '../compiler/compilation.ts';
import { toNumber } from '../compiler/spellings.ts';
import type { IgnoredOptions } from './ignored-options.ts';
import type { Translation } from './translation.ts';
import { describeUnsupported, findRemedy } from './unsupported.ts';

/** The options whose numbers may be in quotation marks. */
const numeric = new Set(['boost', 'from', 'interval', 'minimum_should_match', 'size', 'slop', 'to']);

/** Returns an object of the request. For any other value, it adds a fault, and returns an empty one. */
export function readObject(translation: Translation, given: Json | undefined, at: string): JsonObject {
  if (isObject(given)) return given;
  translation.fault(at, given === undefined ? 'is required' : 'must be an object');
  return {};
}

/** Returns the supported options of an object. Adds a fault for each other one, unless it is ignored. */
export function readOptions<Name extends string>(
  translation: Translation,
  given: Json | undefined,
  at: string,
  supported: readonly Name[],
  ignored: IgnoredOptions = {},
): { [Each in Name]?: Json } {
  const options: { [Each in Name]?: Json } = {};
  for (const [name, value] of Object.entries(readObject(translation, given, at))) {
    const harmless = Object.hasOwn(ignored, name) ? ignored[name] : undefined;
    if (isOneOf(name, supported)) options[name] = numeric.has(name) ? toNumber(value) : value;
    else if (harmless === undefined)
      translation.fault(member(at, name), () => describeUnsupported(name, supported));
    else if (harmless !== 'any' && !harmless.includes(value)) {
      const remedy = findRemedy(name) ?? 'leave it out';
      translation.fault(member(at, name), `can only be ${JSON.stringify(harmless[0])}; ${remedy}`);
    }
  }
  return options;
}

/** Returns the only property of an object. Otherwise, it adds a fault with `detail`. */
export function readOnlyEntry(
  translation: Translation,
  given: Json | undefined,
  at: string,
  detail: string,
): [name: string, value: Json] | undefined {
  const entries = isObject(given) ? Object.entries(given) : [];
  if (entries.length === 1) return entries[0];
  translation.fault(at, detail);
  return undefined;
}

/** Returns one of a few values, which may be written in any case. The first is the default. */
export function readChoice<const Choice extends string | boolean>(
  translation: Translation,
  given: Json | undefined,
  at: string,
  choices: readonly [Choice, ...Choice[]],
): Choice {
  const choice = typeof given === 'string' ? given.toLowerCase() : given;
  if (isOneOf(choice, choices)) return choice;
  if (given !== undefined) translation.fault(at, `must be ${choices.join(' or ')}`);
  return choices[0];
}

const isOneOf = <Choice>(value: unknown, choices: readonly Choice[]): value is Choice =>
  choices.some((choice) => choice === value);
