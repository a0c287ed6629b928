/**
 * The one set of rules for which stored rates a row of a table or an entry of a patch means: by rating area, then by place,
 * then by period. The contract describes them under `patchPlan`.
 */

import { canonical } from '../../lib/json/canonical.ts';
import { narrow } from '../../lib/narrow.ts';
import type { Plan, Premium } from '../types.ts';
import { present } from './make.ts';
import {
  byPeriod,
  contradict,
  cutOut,
  isSamePeriod,
  nameRates,
  overlap,
  type Period,
  withPeriod,
} from './rate-periods.ts';
import { areApart, covers, hasPlaces, type Places } from './rate-places.ts';
import { listCounties, type StatedRates, toStatedRates } from './stated-rates.ts';

export type RatedPlan = Pick<Plan, 'premiums' | 'planYear' | 'validFrom' | 'validTo' | 'state'>;

export type RateKey = Period & Places & Pick<StatedRates, 'dateColumns' | 'isComplete' | 'isAreaWide'>;

/** How the values of a table or of a patch go over stored ones. */
export interface Merger<Stated> {
  /** Has no effects. `isPartial` if a stored value stays because the stated rates lack it. */
  preview(base: Premium, rates: Stated): { readonly premium: Premium; readonly isPartial: boolean };
  apply(base: Premium, rates: Stated, isNew: boolean): Premium;
  refuse(rates: Stated, problem: string): void;
}

/** A premium, with the stated rates that it comes from, if any. */
export interface Entry<Stated> {
  readonly premium: Premium;
  readonly rates?: Stated | undefined;
}

/**
 * Stated rates for a stored entry change that entry. Those for a new period take their days from the periods that they
 * overlap, so that no day gets two rates. New entries come last.
 */
export function matchRates<Stated extends RateKey>(
  plan: RatedPlan,
  stated: readonly Stated[],
  merger: Merger<Stated>,
): { readonly entries: Entry<Stated>[]; readonly hasNew: boolean } {
  const stored = plan.premiums ?? [];
  let entries: Entry<Stated>[] = stored.map((premium) => ({ premium }));
  const added: Stated[] = [];
  for (const rates of stated) {
    const nearby = listNearby(stored, rates);
    const matches = addNeighbors(findMatches(nearby, rates, stated), nearby, rates);
    const [match] = matches;
    if (match === undefined || isSeparate(matches, rates, merger)) {
      added.push(
        match === undefined
          ? rates
          : { ...rates, ...present({ validFrom: match.validFrom, validTo: match.validTo }) },
      );
      continue;
    }
    const at = stored.indexOf(match);
    const { premium = match, rates: earlier } = entries[at] ?? {};
    if (matches.length > 1) merger.refuse(rates, describeAmbiguity(matches));
    else if (
      earlier &&
      areApart(earlier, rates) &&
      !haveSamePrices(premium, merger.preview(premium, rates).premium)
    )
      merger.refuse(
        rates,
        `has other rates for another part of ${nameEntries(matches)}. Give its places the same rates`,
      );
    else entries[at] = { premium: merger.apply(premium, rates, false), rates };
  }

  const all = [...entries.flatMap(({ rates }) => rates ?? []), ...added];
  for (const rates of added.toSorted(byPeriod)) {
    // Rates without an end, and those in CMS files, hold until later ones begin.
    const rival = all.find(
      (other) => other !== rates && !rates.isComplete && contradict(rates, other) && !areApart(rates, other),
    );
    const base = rival
      ? `has another row for some of these days: ${nameRates(rival)}`
      : findBase(stored, rates, merger);
    if (typeof base === 'string') merger.refuse(rates, base);
    else
      entries = insert(entries, { premium: merger.apply(withPeriod(base, rates), rates, true), rates }, plan);
  }
  return { entries, hasNew: added.length > 0 };
}

/** Returns the entries of the rating area. If some of them have a stated place, the others are not meant. */
export function listNearby(stored: readonly Premium[], rates: RateKey): readonly Premium[] {
  const own = stored.filter(({ ratingArea }) => ratingArea === rates.ratingArea);
  // CMS files have one entry for a whole rating area.
  return rates.isComplete || rates.isAreaWide ? own : narrow(own, (premium) => !areApart(premium, rates));
}

/** Returns the entries that stated rates may mean. They need not repeat the dates. */
function findMatches(nearby: readonly Premium[], rates: RateKey, all: readonly RateKey[]): Premium[] {
  if (rates.isComplete) return nearby.filter((premium) => isSamePeriod(premium, rates));
  const fitting = nearby.filter(
    ({ validFrom, validTo }) =>
      (rates.validFrom ?? validFrom) === validFrom && (rates.validTo ?? validTo) === validTo,
  );
  const exact = fitting.filter((premium) => rates.dateColumns.every((date) => premium[date] === rates[date]));
  if (exact.length > 0) return exact;
  return fitting.filter(
    (premium) => !all.some((other) => isSamePeriod(other, premium) && !areApart(other, premium)),
  );
}

/** Rates that would add a place to their match also mean the entries that already have it on those days. */
function addNeighbors(matches: Premium[], nearby: readonly Premium[], rates: RateKey): Premium[] {
  const [match, other] = matches;
  if (match === undefined || other !== undefined || rates.isComplete || covers(match, rates)) return matches;
  const isNeighbor = (each: Premium) =>
    overlap(each, match) && areApart(each, match) && !areApart(each, rates);
  return [match, ...nearby.filter(isNeighbor)];
}

/** Whether stated rates are a whole set of other prices for other places, beside these entries of one period. */
function isSeparate<Stated extends RateKey>(
  entries: readonly Premium[],
  rates: Stated,
  merger: Merger<Stated>,
): boolean {
  const [first] = entries;
  if (first === undefined || rates.isComplete) return false;
  if (!entries.every((each) => isSamePeriod(each, first) && areApart(each, rates))) return false;
  const { premium, isPartial } = merger.preview(withoutPlaces(first), rates);
  return !isPartial && (entries.length > 1 || !haveSamePrices(first, premium));
}

/** Returns what a new entry has wherever its rates state nothing, or else why that is unclear. */
function findBase<Stated extends RateKey>(
  stored: readonly Premium[],
  rates: Stated,
  merger: Merger<Stated>,
): Premium | string {
  const nearby = listNearby(stored, rates);
  const covered = nearby.filter((premium) => overlap(premium, rates));
  const last = nearby.at(-1);
  const { counties, zipCodes } = hasPlaces(rates) ? rates : (last ?? rates);
  const empty = { ratingArea: rates.ratingArea, ...present({ counties, zipCodes }) };
  if (isSeparate(covered, rates, merger)) return empty;
  const beside = nearby.filter((each) => last && overlap(each, last) && areApart(each, last));
  if (!hasPlaces(rates) && last && beside.length > 0) return describeAmbiguity([...beside, last]);
  if (covered.length > 1 && covered.some((each) => merger.preview(each, rates).isPartial))
    return `overlaps several stored periods, but lacks some of their rates: ${nameEntries(covered)}. State each period separately`;
  return covered[0] ?? empty;
}

/** Adds an entry, which takes its days from all others in its places, except stated ones that begin later. */
function insert<Stated extends RateKey>(
  entries: readonly Entry<Stated>[],
  added: Entry<Stated>,
  plan: RatedPlan,
): Entry<Stated>[] {
  const others: Entry<Stated>[] = [];
  let parts = [added.premium];
  for (const entry of entries) {
    const { premium, rates } = entry;
    if (!overlap(premium, added.premium) || (!added.rates?.isComplete && areApart(premium, added.premium)))
      others.push(entry);
    else if (rates !== undefined && byPeriod(added.premium, premium) < 0) {
      parts = parts.flatMap((part) => cutOut(part, premium, plan));
      others.push(entry);
    } else others.push(...cutOut(premium, added.premium, plan).map((part) => ({ premium: part, rates })));
  }
  return [...others, ...parts.map((premium) => ({ ...added, premium }))];
}

const withoutPlaces = ({ counties: _counties, zipCodes: _zipCodes, ...premium }: Premium): Premium => premium;

/** Compares what two entries of a rating area charge, wherever and whenever. */
export function haveSamePrices(a: Premium, b: Premium): boolean {
  const [one, other] = [a, b].map((premium) =>
    canonical(toStatedRates(withPeriod(withoutPlaces(premium), {}))),
  );
  return one === other;
}

function describeAmbiguity(entries: readonly Premium[]): string {
  const [first] = entries;
  const isByPlace = entries.some((each) => first !== undefined && areApart(each, first));
  const [what, keys] = isByPlace ? ['entries', 'counties'] : ['periods', 'validFrom and validTo'];
  return `has several stored ${what}: ${nameEntries(entries)}. Give the ${keys} of one`;
}

const maxNames = 6;

function nameSome<Item>(items: readonly Item[], toName: (item: Item) => string, separator: string): string {
  const more = items.length > maxNames ? [`and ${items.length - maxNames} more`] : [];
  return [...items.slice(0, maxNames).map(toName), ...more].join(separator);
}

/** Such as `rating area 10 from 2027-07-01 in 48157, 48201`. */
export const nameEntries = (entries: readonly Premium[]): string =>
  nameSome(
    entries,
    (each) => `${nameRates(each)} in ${nameSome(listCounties(each), String, ', ') || 'no county'}`,
    '; ',
  );
