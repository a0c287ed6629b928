/** The words of a text that are searched for in names. */
import { abbreviations, emptyWords, weakWords } from './everyday-words.ts';
import {
  hasRun,
  listRuns,
  type Meaning,
  maxWords,
  toKeys,
  toParts,
  type Vocabulary,
  type Word,
} from './phrase.ts';

/**
 * Finds consecutive words of the text that spell a plan's whole name. Also finds two typed words that a plan's name
 * writes as one word: "blue care" is searched for as "bluecare" if a plan is named "BlueCare Gold".
 *
 * @param issuers the insurers that the text names, if any
 */
export function findNames(
  keys: readonly string[],
  { nearest }: Vocabulary,
  isDistinctive: (at: number) => boolean,
  issuers: readonly string[],
): Meaning[] {
  const plans = nearest.filter(({ issuer }) => issuers.length === 0 || issuers.includes(issuer));
  const names = new Map(plans.map(({ planName }) => [toKeys(planName).join(''), planName]));
  const nameKeys = new Set([...names.values()].flatMap(toKeys));
  return listRuns(keys, maxWords).flatMap((run) => {
    const joined = run.keys.join('');
    const distinctive = run.keys.filter((_, at) => isDistinctive(run.start + at));
    const isCompound = distinctive.length === 2 && nameKeys.has(joined) && !/\d/.test(joined);
    const name = names.get(joined) ?? (isCompound ? joined : undefined);
    return name !== undefined && distinctive.length > 0 ? [{ ...run, name }] : [];
  });
}

/** Returns what each word is if it has no other meaning: filler, or part of the name. */
export function readSingleWords(
  words: readonly Word[],
  { known, nearest }: Vocabulary,
  isDistinctive: (at: number) => boolean,
): Meaning[] {
  const keys = words.map(({ key }) => key);
  const names = nearest.map(({ planName }) => toParts(planName));
  const beginsPair = (at: number) => names.some((parts) => hasRun(parts, keys.slice(at, at + 2)));
  const isDropped = ({ key, typed }: Word, at: number) => {
    // Keep "county" after an unrecognized word, so that an unknown county is not corrected to a plan's name as a typo.
    if (key === 'county') return !isDistinctive(at - 1);
    if (!weakWords.has(key)) return emptyWords.has(key);
    if (words.length === 1) return !known.has(typed);
    return !(isDistinctive(at - 1) && beginsPair(at - 1)) && !(isDistinctive(at + 1) && beginsPair(at));
  };
  const toName = ({ typed }: Word) => {
    const usual = abbreviations.get(typed.toLowerCase()) ?? typed;
    // A word is normally searched for in its usual spelling: "std" as "standard". But if some name contains "Std", that
    // search would miss it, so the typed word is kept. "Standardized" is always replaced, because words match as
    // prefixes, and so "standard" still finds it.
    return known.has(typed) && !typed.toLowerCase().startsWith(usual) ? typed : usual;
  };
  return words.map((word, at) => ({
    start: at,
    end: at + 1,
    keys: [word.key],
    ...(!isDropped(word, at) && { name: toName(word) }),
  }));
}
