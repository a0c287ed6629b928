/** Insurers in a text: by the beginning or the end of a name, by another name, or by initials. */
import { listOtherNames } from '../../plan/insurer-names.ts';
import { isFiller } from './everyday-words.ts';
import {
  hasRun,
  listRuns,
  type Meaning,
  matchRuns,
  type Run,
  toKeys,
  toParts,
  type Vocabulary,
  type Word,
} from './phrase.ts';

const maxNameWords = 12;

/**
 * Insurers that are recognized even if the caller has none of their plans. Otherwise, their names would be taken for
 * towns, or for the beginnings of other words.
 */
const mistakable = [
  'anthem|banner|fallon|imperial|independence|kaiser|medica|molina|oscar|paramount|providence|sanford',
  'health (?:alliance|first|net|partners)|(?:bright|buckeye|first|magnolia|select|superior) health|care (?:first|source)|well care',
].join('|');

/** @param isDistinctive whether the word at a position is neither a filter value, such as "gold," nor a filler word */
export function findInsurers(
  words: readonly Word[],
  { known, nearest, values }: Vocabulary,
  isDistinctive: (at: number) => boolean,
): Meaning[] {
  const keys = words.map(({ key }) => key);
  const insurers = (values['issuer'] ?? []).map(describe);
  const plans = nearest.map(({ planName, issuer }) => ({ issuer, parts: toParts(planName) }));
  const listNamed = (run: readonly string[]) => insurers.filter(({ parts }) => hasRun(parts, run));
  const listMeant = ({ start, keys: run }: Run) => {
    const joined = run.join('');
    // Drop trailing filler words, so that "Heron Health plans" also finds the insurer Heron of Ohio.
    if (insurers.some(({ mentions }) => mentions.has(joined)))
      return listNamed(run.slice(0, run.findLastIndex((key) => !isFiller(key)) + 1));
    const areLetters =
      run.length === 1 ? !known.has(words[start]?.typed ?? '') : run.every((key) => key.length <= 2);
    if (!areLetters) return [];
    return insurers.filter(({ initials }) => initials.has(joined));
  };
  const toMeaning = (run: Run, issuer: string[]): Meaning[] => {
    const isInOtherName = () =>
      plans.some((plan) => !issuer.includes(plan.issuer) && hasRun(plan.parts, run.keys));
    if (issuer.length === 0 || isInOtherName()) return [];
    const typed = words.slice(run.start, run.end).map((word) => word.typed);
    const label = issuer.length === 1 ? `${issuer[0]}` : `${typed.join(' ')} (${issuer.length} insurers)`;
    return [{ ...run, filter: { label, conditions: { issuer } } }];
  };
  return [
    ...listRuns(keys, maxNameWords)
      .filter((run) => run.keys.some((_, at) => isDistinctive(run.start + at)))
      .flatMap((run) =>
        toMeaning(
          run,
          listMeant(run).map(({ name }) => name),
        ),
      ),
    ...matchRuns(keys, `(?<!(?:in|near) )(?:${mistakable})`)
      .filter((run) => listNamed(run.keys).length === 0)
      .flatMap((run) => toMeaning(run, [run.keys.join(' ')])),
  ];
}

function describe(name: string) {
  const short = name.replace(/\b(?:inc|llc)\b/i, '');
  const [keys, parts] = [toKeys(short).slice(0, maxNameWords), toParts(short).slice(0, maxNameWords)];
  const others = toParts(listOtherNames(name, '')[0] ?? '');
  const beginnings = [parts, others.slice(0, 1), others.slice(1)].flatMap(listBeginnings);
  const endings = parts.slice(0, -1).map((_, at) => parts.slice(at).join(''));
  const compounds = keys.filter((key) => !parts.includes(key));
  return {
    name,
    parts: [...parts, ...others],
    mentions: new Set([...beginnings, ...endings, ...compounds]),
    initials: new Set([keys, parts].flatMap(listInitials)),
  };
}

const listBeginnings = (keys: readonly string[]) => keys.map((_, at) => keys.slice(0, at + 1).join(''));

/**
 * Lists the initials by which people may type a name. University of Utah Health Plans is UUHP, UOUHP, or U of U.
 * Initials of only the first words need at least three letters, and those of the whole name at least two.
 */
function listInitials(keys: readonly string[]): string[] {
  return [0, 1, Infinity].flatMap((ofSmallWord) => {
    const letters = keys.map((key) => key.slice(0, /^(?:of|and|the|from)$/.test(key) ? ofSmallWord : 1));
    return listBeginnings(letters).filter((each, at) => each.length >= (at === keys.length - 1 ? 2 : 3));
  });
}
