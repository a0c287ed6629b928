/**
 * Reads the federal Rate file, which has premiums by age, or by family tier (a type of household, such as a couple).
 */

import type { CmsFile } from '../../../files/plans/cms/kinds.ts';
import { readAmount, readDay, readRatingArea, readWhole, readYear } from '../../../files/sheets/cells.ts';
import type { Notation } from '../../../files/sheets/notation.ts';
import type { Row } from '../../../files/sheets/row.ts';
import { nameTable } from '../../../files/sheets/row.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { type FamilyTier, familyTiers } from '../../../src/plan/rating/household.ts';
import { ageBands } from '../../../src/plan/rating/premium.ts';
import { type Reader, type States, visitRows } from './rows.ts';
import { readName } from './values.ts';

/**
 * Special values in place of a rate. `absent`: there is no row, or the cell is blank. `notSold`: the cell has a
 * placeholder such as 9999. `unknown`: the cell is unreadable or contradicts another row, and has been reported.
 */
export const [absent, notSold, unknown] = [0, -1, -2];

/**
 * Rates in a typed array, indexed by age band or family tier. A year's files have 2.2 million rates, and maps would
 * take ten times the memory.
 */
class RateList {
  readonly rates: Float64Array;
  readonly #rows: Int32Array;

  constructor(length: number) {
    this.rates = new Float64Array(length);
    this.#rows = new Int32Array(length);
  }

  /** Stores a cell's rate at the given positions. A position that gets two different rates becomes unknown. */
  read(
    row: Row,
    number: number,
    column: string,
    parse: typeof readAgeRate,
    positions: readonly number[],
  ): void {
    const cell = row.cell(column, parse);
    const rate = cell.kind === 'unreadable' ? unknown : cell.value;
    for (const at of positions) this.#rows[at] ||= number;
    if (rate === undefined) return;
    for (const at of positions) {
      const earlier = this.rates[at] ?? absent;
      if (earlier === absent) {
        this.rates[at] = rate;
        this.#rows[at] = number;
      } else if (earlier !== rate && earlier !== unknown) {
        row.unreadable(
          column,
          `contradicts ${earlier === notSold ? 'a placeholder' : earlier.toFixed(2)} in row ${this.#rows[at]}`,
        );
        this.rates[at] = unknown;
      }
    }
  }

  /** Whether the file has a row for this position, even if its cell is blank. */
  hasRow(at: number): boolean {
    return this.#rows[at] !== 0;
  }
}

/** The rates of a plan in one rating area and period. */
export interface RateGroup {
  readonly ratingArea: number;
  readonly validFrom: string | undefined;
  readonly validTo: string | undefined;
  /** In the order of `ageBands`. */
  byAge?: RateList;
  tobaccoByAge?: RateList;
  /** In the order of `familyTiers`. */
  byTier?: RateList;
  /** Whether the file says that tobacco users pay more, even if it lacks their rates. */
  ratesTobacco?: true;
  /** Whether "65 and over" has a placeholder. */
  endsAt64?: true;
  hasUnreadableAge?: true;
}

/** The rate groups of each plan, keyed by `toRateKey`. */
export type PlanRates = Map<string, readonly RateGroup[]>;

export const toRateKey = (standardId: string, planYear: number): string => `${standardId} in ${planYear}`;

export function fromRateKey(key: string): { readonly standardId: string; readonly planYear: number } {
  const at = key.lastIndexOf(' in ');
  return { standardId: key.slice(0, at), planYear: Number(key.slice(at + ' in '.length)) };
}

const tierColumns: Readonly<Record<FamilyTier, string>> = {
  adult: 'IndividualRate',
  adultAndOneChild: 'PrimarySubscriberAndOneDependent',
  adultAndTwoChildren: 'PrimarySubscriberAndTwoDependents',
  adultAndThreeOrMoreChildren: 'PrimarySubscriberAndThreeOrMoreDependents',
  couple: 'Couple',
  coupleAndOneChild: 'CoupleAndOneDependent',
  coupleAndTwoChildren: 'CoupleAndTwoDependents',
  coupleAndThreeOrMoreChildren: 'CoupleAndThreeOrMoreDependents',
};

export async function* readRates(file: CmsFile, states: States): Reader<PlanRates> {
  const plans = new Map<string, RateGroup[]>();
  const keyColumns = ['BusinessYear', 'PlanId', 'RatingAreaId', 'RateEffectiveDate', 'RateExpirationDate'];
  // Millions of rows have the same few ages.
  const knownAges = new Map<string, Ages | undefined>();
  const readKnownAges = (text: string) => getOrAdd(knownAges, text, () => readAges(text));
  let last: { readonly texts: readonly string[]; readonly group: RateGroup } | undefined;
  yield* visitRows(file, states, (row, { place }) => {
    // Rows of one group are usually adjacent, and parsing its dates for each row would take most of the time.
    if (!last?.texts.every((text, at) => text === row.text(keyColumns[at] ?? ''))) {
      const group = openGroup(plans, row);
      last = group && { group, texts: keyColumns.map((column) => row.text(column)) };
    }
    if (last !== undefined) addRates(last.group, row, place.row, readKnownAges);
  });
  const banded = [...plans.values()].flat().filter(hasWideBands);
  for (const group of banded) fillBands(group);
  if (banded.length > 0) {
    const text = `${nameTable(file.table)} lists only a few ages for some plans. Each rate holds until the next listed age.`;
    yield { kind: 'note', text };
  }
  return plans;
}

const maxWideBands = 12;

/**
 * Whether the file lists only a few ages, from the youngest to the oldest, which then start wide age bands. A truncated
 * or incomplete list looks different, and its missing ages stay unknown.
 */
function hasWideBands({ byAge, hasUnreadableAge }: RateGroup): boolean {
  if (byAge === undefined || hasUnreadableAge) return false;
  const listed = ageBands.filter((_, at) => byAge.hasRow(at));
  return listed.length <= maxWideBands && listed[0] === ageBands[0] && listed.at(-1) === ageBands.at(-1);
}

function fillBands({ byAge, tobaccoByAge }: RateGroup): void {
  for (let at = 1; at < ageBands.length; at++) {
    if (byAge?.hasRow(at)) continue;
    for (const list of [byAge, tobaccoByAge]) list?.rates.copyWithin(at, at - 1, at);
  }
}

function openGroup(plans: Map<string, RateGroup[]>, row: Row): RateGroup | undefined {
  const planYear = row.require('BusinessYear', readYear);
  const id = row.require('PlanId', readName);
  const ratingArea = row.require('RatingAreaId', readRatingArea);
  const [from, to] = [row.cell('RateEffectiveDate', readDay), row.cell('RateExpirationDate', readDay)];
  if (planYear === undefined || id === undefined || ratingArea === undefined) return undefined;
  if (from.kind === 'unreadable' || to.kind === 'unreadable') return undefined;
  if (from.value !== undefined && to.value !== undefined && to.value < from.value) {
    row.unreadable('RateExpirationDate', `is before ${from.value}`);
    return undefined;
  }
  const groups = getOrAdd(plans, toRateKey(id, planYear), () => []);
  const known = groups.find((group) => group.ratingArea === ratingArea && group.validFrom === from.value);
  if (known === undefined) {
    groups.push({ ratingArea, validFrom: from.value, validTo: to.value });
    return groups.at(-1);
  }
  if (known.validTo === to.value) return known;
  row.unreadable('RateExpirationDate', 'contradicts an earlier row with the same effective date');
  return undefined;
}

function addRates(group: RateGroup, row: Row, number: number, parseAges: typeof readAges): void {
  // State-based exchanges leave the age of family tiers blank.
  if (/^family option$/i.test(row.text('Age')) || (row.isBlank('Age') && !row.isBlank(tierColumns.couple))) {
    group.byTier ??= new RateList(familyTiers.length);
    for (const [at, tier] of familyTiers.entries())
      group.byTier.read(row, number, tierColumns[tier], readTierRate, [at]);
    return;
  }
  group.byAge ??= new RateList(ageBands.length);
  const ages = row.require('Age', parseAges);
  if (ages === undefined) {
    group.hasUnreadableAge = true;
    return;
  }
  if (ages.from > 64 && row.read('IndividualRate', readAgeRate) === notSold) {
    group.endsAt64 = true;
    return;
  }
  const { positions } = ages;
  group.byAge.read(row, number, 'IndividualRate', readAgeRate, positions);
  if (/^tobacco user/i.test(row.text('Tobacco'))) group.ratesTobacco = true;
  if (row.isBlank('IndividualTobaccoRate')) return;
  group.tobaccoByAge ??= new RateList(ageBands.length);
  group.tobaccoByAge.read(row, number, 'IndividualTobaccoRate', readAgeRate, positions);
}

interface Ages {
  readonly from: number;
  /** The indexes in `ageBands` that these ages cover. */
  readonly positions: readonly number[];
}

/** Reads `40`, `0-14`, `64 and over` or `64+`. */
function readAges(text: string): Ages | undefined {
  const [, first = '', last, orOlder] = /^(.+?)(?: ?[-\u2013] ?([1-9]\d)|( and over|\+))?$/i.exec(text) ?? [];
  const from = readWhole(first);
  if (from === undefined || from > 65) return undefined;
  const to = orOlder === undefined ? Number(last ?? from) : 65;
  return to < from ? undefined : { from, positions: toPositions(from, to) };
}

function toPositions(from: number, to: number): number[] {
  const toPosition = (age: number) => ageBands.findLastIndex((band) => band <= age);
  const positions: number[] = [];
  for (let at = toPosition(from), last = toPosition(to); at <= last; at++) positions.push(at);
  return positions;
}

/** Insurers must fill every cell, and file 0, 0.01, 9999, 99999.99 and the like for people who cannot buy a plan. */
function readRate(text: string, notation: Notation, highest: number): number | undefined {
  // Some rates are not rounded: the point in `412.125` is a decimal point, unless the value is a placeholder.
  const isUnrounded = /^\d{2,3}\.\d{3}$/.test(text) && !/^[9.]+$/.test(text);
  // Nearly all rates are dollars and cents, which every notation reads alike.
  const rate = isUnrounded || /^\d+\.\d\d$/.test(text) ? Number(text) : readAmount(text, notation);
  if (rate === undefined) return undefined;
  if (rate <= 0.01 || (rate >= 9_999 && /^9+$/.test(String(Math.floor(rate))))) return notSold;
  return rate > highest ? undefined : rate;
}

const readAgeRate = (text: string, notation: Notation): number | undefined => readRate(text, notation, 9_999);
const readTierRate = (text: string, notation: Notation): number | undefined =>
  readRate(text, notation, 30_000);
