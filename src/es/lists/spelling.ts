/** Which words of a text may be typos, and what they stand for in a plan's names. */
import { countTypos } from '../../lib/count-typos.ts';
import { toState } from '../../plan/states.ts';
import { maxJoined, splitWords } from '../words.ts';
import { fold } from './clauses.ts';

/** Returns the words that may be corrected. Numbers, IDs such as `LHT-100`, and states are never corrected. */
export const listCorrectable = (text: string): string[] =>
  text
    .split(/\s+/)
    .filter((part) => !hasDigit(part))
    .flatMap(splitWords)
    .filter((word) => /^[a-z]{3,32}$/.test(fold(word)) && toState(word) === undefined);

const hasDigit = (text: string) => /\p{N}/u.test(text);

/** The number of typos to tolerate in a word, as with Elasticsearch's `fuzziness: AUTO`. */
export const maxTypos = (word: string): number => (word.length < 6 ? 1 : 2);

/**
 * Replaces the mistyped words of a text by those of the candidate that comes closest. Returns undefined if no candidate
 * has a similar word for each of them.
 *
 * @param candidates the names of each plan or service
 */
export function respell(
  text: string,
  mistyped: readonly string[],
  candidates: readonly (readonly string[])[],
): string | undefined {
  const closest = findClosest(
    candidates.map((names) => {
      const runs = names.flatMap(listRuns);
      const found = mistyped.map((word) =>
        findClosest(runs.map((run) => ({ run, distance: measure(fold(word), run) }))),
      );
      return { found, distance: found.reduce((sum, each) => sum + (each?.distance ?? Infinity), 0) };
    }),
  );
  if (closest === undefined) return undefined;
  const correct = (word: string) => closest.found[mistyped.indexOf(word)]?.run.join(' ') ?? word;
  return text.replaceAll(/\S+/g, (part) => {
    const words = splitWords(part);
    return !hasDigit(part) && words.some((word) => mistyped.includes(word))
      ? words.map(correct).join(' ')
      : part;
  });
}

const findClosest = <Choice extends { readonly distance: number }>(choices: readonly Choice[]) =>
  choices.filter(({ distance }) => distance < Infinity).sort((a, b) => a.distance - b.distance)[0];

/** Returns the words of a name, alone and with those that follow. `BlueCross` counts as one word and as two. */
function listRuns(name: string): string[][] {
  return [...new Set([name, name.replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')])]
    .map((each) => splitWords(fold(each)))
    .flatMap((words) =>
      words.flatMap((_, at) =>
        Array.from({ length: maxJoined }, (_, more) => words.slice(at, at + more + 1)),
      ),
    )
    .filter((run) => !run.some(hasDigit));
}

/**
 * Returns how far a typed word is from consecutive words of a name. Typos weigh most, then the number of words, and
 * then the difference in length.
 */
function measure(typed: string, run: readonly string[]): number {
  const joined = run.join('');
  const most = maxTypos(typed);
  const difference = Math.abs(joined.length - typed.length);
  // Never correct to a word of three letters or fewer: EPO is no typo for PPO.
  if (joined.length <= 3 || difference > most) return Infinity;
  return 100 * countTypos(typed, joined, most) + 10 * run.length + difference;
}
