/**
 * Counties, cities, and ZIP codes in a text. Nearly every word is a town somewhere, so most count as a place only with
 * a hint, such as a preceding "in".
 */
import { hasRun, listRuns, type Meaning, type Run, toParts, type Vocabulary, type Word } from './phrase.ts';

interface NamedCounty {
  /** The FIPS code. */
  readonly county: string;
  readonly name: string;
  readonly state: string;
  readonly city?: string;
  readonly zipCode?: string;
  /** The number of ZIP codes of the city or county that was named. */
  readonly size: number;
}

/** Returns the counties for a whole name or code, the most likely first. */
export type FindCounties = (words: readonly string[]) => readonly NamedCounty[];

const maxNameWords = 5;
/**
 * A city with at least this many ZIP codes is recognized even outside the states of the caller's plans. So unless the
 * text names a state, Houston means the one in Texas, even to an organization that sells only in Houston, Alaska.
 */
const famousSize = 60;

const hasCode = (keys: readonly string[]) => keys.some((key) => /^\d{5}$/.test(key));

/** @param isDistinctive whether the word at a position is neither a filter value, such as "gold," nor a filler word */
export function findPlaces(
  words: readonly Word[],
  { known, nearest, values, isCustomValue, inCustom }: Vocabulary,
  isDistinctive: (at: number) => boolean,
  facts: readonly Meaning[],
  findCounties: FindCounties,
): Meaning[] {
  // A text that a custom field contains is no place, such as the group 75001, or the employer Harris County Schools.
  if (isCustomValue) return [];
  const keys = words.map(({ key }) => key);
  const names = nearest.map(({ issuer, planName }) => [toParts(issuer), toParts(planName)] as const);
  const isInName = (at: number) =>
    known.has(words[at]?.typed ?? '') ||
    inCustom?.has(words[at]?.typed ?? '') ||
    names.some(
      ([issuer, plan]) =>
        issuer.includes(keys[at] ?? '') || (isDistinctive(at + 1) && hasRun(plan, keys.slice(at, at + 2))),
    );
  const isUnexplained = keys.map((_, at) => isDistinctive(at) && !isInName(at));
  const states = facts.filter(({ filter }) => filter?.conditions.state);
  const choose = ({ start, end, keys: run }: Run): NamedCounty | undefined => {
    const isCounty = run.length > 1 && /^(?:county|parish|borough)$/.test(run.at(-1) ?? '');
    const isAnnounced = /^(?:in|near|around|zip)$/.test(keys[start - 1] ?? '') && isDistinctive(start);
    if (!isCounty && !isAnnounced && !isUnexplained.slice(start, end).includes(true)) return undefined;
    const isCertain = isCounty || isAnnounced || hasCode(run);
    const mayBeSmall = isCertain || run.length > 1 || states.some((state) => state.start === end);
    const found = findCounties(run).filter(({ size }) => mayBeSmall || size > 1);
    const named = states
      .filter((state) => state.end <= start || state.start >= end)
      .flatMap(({ filter }) => filter?.conditions.state ?? []);
    const likely = found.find(({ state, city, size }) =>
      named.length > 0
        ? named.includes(state)
        : values['state']?.includes(state) || (city !== undefined && size >= famousSize),
    );
    return likely ?? (isCertain ? found[0] : undefined);
  };
  return listRuns(keys, maxNameWords).flatMap((run) => {
    const place = choose(run);
    if (place === undefined) return [];
    const { county, name } = place;
    // A typed ZIP code outranks the one that stands for a city.
    const zipCode = hasCode(keys) && !hasCode(run.keys) ? undefined : place.zipCode;
    const label = zipCode === undefined ? name : `${name} ${zipCode}`;
    return [{ ...run, filter: { label, conditions: { county, ...(zipCode && { zipCode }) } } }];
  });
}
