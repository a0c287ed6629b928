/** Negations of filters: `-hmo`, `not in Texas`, `anything but bronze or silver`. */
import { fold } from '../lists/clauses.ts';
import { listOthers, readValues } from './allowed-values.ts';
import { isNorOfName } from './beginnings.ts';
import { isFiller, negation, negations } from './everyday-words.ts';
import {
  type Allowed,
  listedFilters,
  type Meaning,
  matchRuns,
  quoteRun,
  type Run,
  type Vocabulary,
  type Word,
} from './phrase.ts';

/** These words may stand between a negation and what it negates. "Only" and "just" may not. */
const linkingWords =
  /^(?:an?|any|be|by|for|from|in|includ(?:e|ing)|need|of|offered|on|show|sold|the|want|with)$/;

/**
 * Whether a negation is a sign or "non", as in `-hmo`. It then covers only the next filter, and others of the same kind
 * that are joined to it by `/`, `&`, or a vertical bar.
 */
const isPrefix = (word: Word | undefined): boolean => /^(?:non$|\P{L})/iu.test(word?.typed ?? '');

/** Finds negated filters. Skips a negation if it is unclear which words it covers, or if no filter can express it. */
export function findNegations(
  text: string,
  words: readonly Word[],
  filters: readonly Meaning[],
  vocabulary: Vocabulary,
): Meaning[] {
  const keys = words.map(({ key }) => key);
  const names = vocabulary.nearest.map(({ planName }) => fold(planName));
  const longestFirst = filters.toSorted((a, b) => b.keys.length - a.keys.length);
  const findFilter = (at: number): Meaning | undefined =>
    longestFirst.find(({ start }) => start === at) ??
    (linkingWords.test(keys[at] ?? '') ? findFilter(at + 1) : undefined);
  return matchRuns(keys, negation).flatMap((run) => {
    if (isNorOfName(words, run.start, vocabulary)) return [];
    const negated = listNegated(text, words, run, findFilter);
    const end = negated.at(-1)?.end;
    const opposite = toOpposite(negated, vocabulary);
    if (end === undefined || opposite === undefined) return [];
    // "Not Gold Select" is about one plan, and not about all gold plans.
    const pair = fold(quoteRun(text, words, { start: end - 1, end: end + 1 }));
    const beginsName =
      end < keys.length && !isFiller(keys[end] ?? '') && names.some((name) => name.includes(pair));
    if (beginsName && !isPrefix(words[run.start])) return [];
    return [{ start: run.start, end, keys: keys.slice(run.start, end), ...opposite }];
  });
}

/** Returns the filters that a negation applies to; none if that is unclear. */
function listNegated(
  text: string,
  words: readonly Word[],
  run: Run,
  findFilter: (at: number) => Meaning | undefined,
): Meaning[] {
  const first = findFilter(run.end);
  if (first === undefined) return [];
  const quote = (start: number, end: number) => quoteRun(text, words, { start, end });
  const lead = quote(run.start, first.start + 1);
  // In "HSA: no, gold", the negation is about the word before it.
  if (/[,;.]\s/.test(lead)) return [];
  const isException = /^(?:ex|but)/.test(run.keys.at(-1) ?? '');

  const negated = [first];
  let last = first;
  let isClear = true;
  for (;;) {
    const link = /^(?:or|nor|and)$/.exec(words[last.end]?.key ?? '')?.[0];
    const next = findFilter(link === undefined ? last.end : last.end + 1);
    if (next === undefined || negations.has(next.keys[0] ?? '')) break;
    const isSameKind = findKind(next) === findKind(last) && next.allowed === undefined;
    const hasSlash = /[/&|]/.test(quote(last.end - 1, last.end + 1));
    const continues = isPrefix(words[run.start])
      ? isSameKind && hasSlash
      : isSameKind || link === 'or' || link === 'nor';
    if (!continues) {
      // "Except gold and HMO", "no gold/HMO", "-hmo,ppo", and "no gold, HMO, or EPO" may or may not exclude the rest.
      const hasComma = quote(last.end - 1, last.end + 1).includes(',');
      const endsInOr = words.slice(next.end).some(({ key }) => key === 'or' || key === 'nor');
      const mayBeListed =
        hasComma && (isException || isSameKind || (endsInOr && !isPrefix(words[run.start])));
      isClear &&= !(hasSlash || mayBeListed || (isException && link === 'and'));
      break;
    }
    // "Not HMO, PPO" may ask for PPOs, but "not HMO, PPO, or EPO" does not.
    isClear = link !== undefined || hasSlash || isException;
    negated.push(next);
    last = next;
  }
  // `-"gold hmo"` and "not (gold hmo)" exclude only the plans that are both. No filter can express that, so such a
  // negation is skipped.
  const isInsideGroup =
    /["“([]/.test(lead) && last.end < words.length && !/["”)\]]/.test(quote(last.end - 1, last.end + 1));
  return isClear && !isInsideGroup ? negated : [];
}

/** Returns the name of a meaning's first filter, such as `planType`. */
export const findKind = ({ filter, allowed }: Meaning): string | undefined =>
  Object.keys({ ...filter?.conditions, ...allowed })[0];

/** Returns undefined for filters that have no opposite, such as a county or an exact amount. */
function toOpposite(
  negated: readonly Meaning[],
  vocabulary: Vocabulary,
): Pick<Meaning, 'filter' | 'allowed'> | undefined {
  const attribute: string[] = [];
  for (const meaning of negated) {
    const [stated] = meaning.filter?.conditions.attribute ?? [];
    if (stated?.endsWith(':Yes')) attribute.push(stated.replace(':Yes', ':No'));
    else if (!listedFilters.some((name) => name === findKind(meaning))) return undefined;
  }
  const allowed: Allowed = {};
  for (const name of listedFilters.filter((each) => negated.map(findKind).includes(each))) {
    const others = listOthers(
      name,
      negated.flatMap((meaning) => readValues(meaning, name) ?? []),
      vocabulary,
    );
    if (others === undefined) return undefined;
    allowed[name] = others;
  }
  const label = `Not ${negated.map(({ filter }) => filter?.label).join(' or ')}`;
  return { filter: { label, conditions: attribute.length > 0 ? { attribute } : {} }, allowed };
}
