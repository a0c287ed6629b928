/**
 * A search box sends whatever is typed, and a refusal would replace a page of results with an error. So a search whose
 * text exceeds a limit is translated again in a simpler form, with a warning. Filters can lose their typo tolerance,
 * or be limited to one custom field at a time, but are never simplified otherwise.
 */
import { hasCode, type OwnCode } from '../../lib/fault-code.ts';
import type { Fallback } from '../../metrics/fallbacks.ts';
import type { Fault } from '../../routes/generated/validators.js';

export interface Simplification {
  /** The code of the faults that this simplification can remove. */
  readonly code: OwnCode;
  readonly fallback: Fallback;
  readonly warning: string;
}

export const withoutTypos: Simplification = {
  code: 'costly-pattern',
  fallback: 'no-typos',
  warning: 'Words were matched without typos',
};
export const withoutBeginnings: Simplification = {
  code: 'costly-pattern',
  fallback: 'whole-last-word',
  warning: 'The last word was matched only as a whole',
};
/**
 * Steps that turn phrases into required words. The longest phrases are given up first, because a short phrase was
 * probably added by the application rather than typed by its user.
 */
export const withoutPhrases = [80, 40, 20, 0].map((length) => ({
  code: 'long-phrase' as const,
  fallback: 'phrases-as-words' as const,
  warning: `In notes, exclusions, and custom fields, phrases of ${length + 1} or more characters were matched as required words`,
  length,
}));
export const inOneCustomField: Simplification = {
  code: 'long-text',
  fallback: 'one-custom-field',
  warning: 'The words were matched within one custom field instead of across several',
};
export const shortenings = [160, 80, 40, 20].map((length) => ({
  code: 'long-text' as const,
  fallback: 'shorter-text' as const,
  warning: `Only the words in the first ${length} characters of a text were searched`,
  length,
}));

/** Simplifications with the same fault code are tried in this order. */
const all = [withoutTypos, withoutBeginnings, ...withoutPhrases, inOneCustomField, ...shortenings];

/** The simplifications that apply to a search, each with the fault that has caused it. */
export type Simplified = ReadonlyMap<Simplification, string>;

/**
 * Adds the next simplification for each kind of fault. Returns undefined if none can help.
 *
 * @param possible the simplifications that would change the search
 */
export function simplifyFurther(
  applied: Simplified,
  possible: ReadonlySet<Simplification>,
  faults: readonly Fault[],
  describe: (fault: Fault) => string,
): Simplified | undefined {
  const further = new Map(applied);
  for (const fault of faults) {
    const next = all.find((each) => hasCode(fault, each.code) && possible.has(each) && !applied.has(each));
    if (next !== undefined && !further.has(next)) further.set(next, describe(fault));
  }
  return further.size > applied.size ? further : undefined;
}

/**
 * Like `simplifyFurther`, for a search that is within all limits, but is too large to send. Typo tolerance is dropped
 * before the text is shortened, because it takes far more memory. Matching across custom fields is dropped in the same
 * step, because each step costs up to four more attempts.
 */
export function simplifyTooLarge(
  applied: Simplified,
  possible: ReadonlySet<Simplification>,
): Simplified | undefined {
  const isLeft = (each: Simplification) => possible.has(each) && !applied.has(each);
  const first = [withoutTypos, inOneCustomField].filter(isLeft);
  const next = first.length > 0 ? first : shortenings.filter(isLeft).slice(0, 1);
  if (next.length === 0) return undefined;
  return new Map([
    ...applied,
    ...next.map((each) => [each, '/query is too large for Elasticsearch'] as const),
  ]);
}

export function describeSimplified(applied: Simplified): string[] {
  const outdone = [withoutPhrases, shortenings].flatMap((steps: Simplification[]) =>
    steps.filter((each) => applied.has(each)).slice(0, -1),
  );
  return [...applied]
    .filter(([each]) => !outdone.includes(each))
    .map(([{ warning }, cause]) => `${warning}, because ${cause}`);
}

/** Cuts a text between two words, or within its first word if that is too long. */
export function shorten(text: string, length: number): string {
  const end = text.lastIndexOf(' ', length);
  return text.slice(0, end > 0 ? end : length).toWellFormed();
}
