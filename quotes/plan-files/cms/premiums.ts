/**
 * Joins rates, service areas and rating areas into premiums, and reports whatever does not match. A service area is
 * where a plan is sold. A rating area is a region within which a plan has the same premiums.
 */

import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { present } from '../../../src/plan/rates/make.ts';
import { findHiosState, type Selection, select } from '../../../src/plan/selection.ts';
import type { Premium } from '../../../src/plan/types.ts';
import type { PremiumFiles } from './choose-files.ts';
import type { Gaps } from './gaps.ts';
import type { IssuerIndex, Seller } from './issuer-index.ts';
import { toPrices } from './prices.ts';
import { fromRateKey, type PlanRates, type RateGroup, readRates, toRateKey } from './rates.ts';
import { type AreasByPrefix, type RatingAreas, readRatingAreas } from './rating-areas.ts';
import type { Reader, States } from './rows.ts';
import { readServiceAreas, type ServiceArea } from './service-areas.ts';
import { addSingleAreas } from './single-areas.ts';

/** The keys for looking up a plan's premiums. */
export interface RatedPlan extends Seller {
  /** The plan's ID without a suffix such as `-01`. The suffix names a variant, a version with its own cost sharing. */
  readonly standardId: string;
  readonly name: string | undefined;
  readonly serviceAreaId: string | undefined;
  readonly isChildOnly: boolean;
}

/** Where a plan is sold within a rating area. */
interface Places {
  readonly counties: Set<string>;
  readonly zipCodes: Map<string, Set<string>>;
}

export class CmsPremiums {
  readonly #files: PremiumFiles;
  readonly #gaps: Gaps;
  readonly #ratingAreas: RatingAreas;
  readonly #serviceAreas: IssuerIndex<ServiceArea>;
  readonly #rates: PlanRates;
  readonly #unusedRates: Set<string>;
  /** How many plan variants still need each plan's rates, keyed by `toRateKey`. */
  readonly #expected = new Map<string, number>();
  /** Caches the last result, because the variants of a plan are adjacent and share their premiums. */
  #last: { readonly key: string; readonly premiums: Premium[] } | undefined;

  private constructor(
    files: PremiumFiles,
    gaps: Gaps,
    ratingAreas: RatingAreas,
    serviceAreas: IssuerIndex<ServiceArea>,
    rates: PlanRates,
  ) {
    this.#files = files;
    this.#gaps = gaps;
    this.#ratingAreas = ratingAreas;
    this.#serviceAreas = serviceAreas;
    this.#rates = rates;
    this.#unusedRates = new Set(rates.keys());
  }

  static async *read(files: PremiumFiles, states: States, gaps: Gaps): Reader<CmsPremiums> {
    const serviceAreas = yield* readServiceAreas(files.serviceAreas, states);
    // Reads only the states in use, because a nationwide table may have errors in others.
    const listed = yield* readRatingAreas(files.ratingAreas, serviceAreas.states);
    const rates = yield* readRates(files.rates, states);
    const ratingAreas = files.hasPlans ? yield* addSingleAreas(listed, rates, files) : listed;
    return new CmsPremiums(files, gaps, ratingAreas, serviceAreas, rates);
  }

  hasRates({ standardId, planYear }: RatedPlan): boolean {
    return this.#rates.has(toRateKey(standardId, planYear));
  }

  /** Returns the states and years of the plans that the files may have premiums for. */
  selectPlans(): Selection {
    const { state, planYear } = select(
      Array.from(this.#rates.keys(), fromRateKey).map(({ standardId, planYear }) => ({
        state: findHiosState(standardId),
        planYear,
      })),
    );
    return { state: state && [...new Set([...state, ...this.#serviceAreas.states])], planYear };
  }

  /** Returns the counties of a plan's service area; undefined for the whole state, and if they are not all known. */
  listCounties(plan: RatedPlan): string[] | undefined {
    const areas = this.#serviceAreas.find(plan, plan.serviceAreaId);
    if (areas.length === 0 || areas.some((area) => area.isWholeState || area.isIncomplete)) return undefined;
    return [...new Set(areas.flatMap(({ parts }) => parts.map(({ county }) => county)))].sort();
  }

  /** Returns the premiums of a plan by rating area and period, and adds to the gaps whatever they lack. */
  find(plan: RatedPlan): Premium[] {
    const key = JSON.stringify({ ...plan, name: undefined });
    if (this.#last?.key !== key) this.#last = { key, premiums: this.#join(plan) };
    return this.#last.premiums;
  }

  /** Registers the plans that `release` will be called for. */
  expect(plans: readonly RatedPlan[]): void {
    for (const { standardId, planYear } of plans) {
      const key = toRateKey(standardId, planYear);
      this.#expected.set(key, (this.#expected.get(key) ?? 0) + 1);
    }
  }

  /** Forgets a plan's rates after its last variant. */
  release({ standardId, planYear }: RatedPlan): void {
    const key = toRateKey(standardId, planYear);
    const left = (this.#expected.get(key) ?? 0) - 1;
    this.#expected.set(key, left);
    if (left === 0) this.#rates.delete(key);
  }

  /** Reports the rates that no plan has used. */
  accountForRates(lacking: string): void {
    for (const key of this.#unusedRates)
      this.#gaps.add(`Rates in ${this.#files.rates.table.file} ${lacking}`, key);
  }

  #join(plan: RatedPlan): Premium[] {
    const label = plan.name === undefined ? plan.standardId : `${plan.name} (${plan.standardId})`;
    const rateFile = this.#files.rates.table.file;
    const rateKey = toRateKey(plan.standardId, plan.planYear);
    this.#unusedRates.delete(rateKey);
    const groups = this.#rates.get(rateKey) ?? [];
    const places = this.#findPlaces(plan, label);
    const premiums: Premium[] = [];
    for (const [ratingArea, where] of [...places].sort(([a], [b]) => a - b)) {
      const periods = groups.filter((group) => group.ratingArea === ratingArea).sort(byFirstDay);
      if (periods.length === 0 && groups.length > 0 && where.counties.size > 0)
        this.#gaps.add(
          `Plans without rates in ${rateFile} for a rating area that they serve`,
          `${label}, rating area ${ratingArea}`,
        );
      for (const [at, group] of periods.entries()) {
        const { prices, missing } = toPrices(group, plan.isChildOnly);
        if (missing.length > 0)
          this.#gaps.add(
            `Rates missing from ${rateFile}, which are not quoted`,
            `${label}, rating area ${ratingArea}, ${missing.join(' and ')}`,
          );
        if (prices === undefined) continue;
        const overlapped = periods.slice(0, at).find((earlier) => overlaps(earlier, group));
        if (overlapped !== undefined)
          this.#gaps.note(
            `Overlapping rate periods in ${rateFile}, where the one that starts later applies`,
            `${label}, rating area ${ratingArea}, until ${overlapped.validTo} and from ${group.validFrom}`,
          );
        const { validFrom, validTo } = group;
        const days =
          periods.length === 1 && isWholeYear(group, plan.planYear) ? {} : present({ validFrom, validTo });
        premiums.push({ ratingArea, ...toStoredPlaces(where), ...days, ...prices });
      }
    }
    if (groups.length === 0 || (premiums.length === 0 && places.size > 0))
      this.#gaps.add(`Plans without rates in ${rateFile}`, label);
    return premiums;
  }

  #findServiceAreas(plan: RatedPlan): ServiceArea[] {
    if (plan.state !== 'VT' || this.#serviceAreas.states.has('VT'))
      return this.#serviceAreas.find(plan, plan.serviceAreaId);
    // CMS publishes Vermont's file with only its header. The state's insurers sell in all of its counties.
    const { file } = this.#files.serviceAreas.table;
    this.#gaps.note(`States without rows in ${file}, whose plans are taken to be sold statewide`, 'VT');
    return [{ isWholeState: true, isIncomplete: false, parts: [] }];
  }

  /** Returns where a plan is sold, by rating area. */
  #findPlaces(plan: RatedPlan, label: string): Map<number, Places> {
    const areas = this.#findServiceAreas(plan);
    const ofState = this.#ratingAreas.get(plan.state) ?? new Map<string, AreasByPrefix>();
    const tables = this.#files.ratingAreas.map(({ table }) => table.file).join(' or ') || 'the files';
    const isWholeState = areas.some((area) => area.isWholeState);
    const parts = isWholeState
      ? [...ofState.keys()].map((county) => ({ county, zipCodes: undefined }))
      : areas.flatMap((area) => area.parts);
    if (isWholeState && ofState.size === 0)
      this.#gaps.add(`States without rating areas in ${tables}`, plan.state);

    const places = new Map<number, Places>();
    const add = (ratingArea: number, county: string, prefix: string) => {
      const where = getOrAdd(places, ratingArea, () => ({ counties: new Set(), zipCodes: new Map() }));
      if (prefix === '') where.counties.add(county);
      else getOrAdd(where.zipCodes, county, () => new Set()).add(prefix);
    };
    for (const { county, zipCodes } of parts) {
      const prefixes = [...(ofState.get(county) ?? [])];
      if (prefixes.length === 0) this.#gaps.add(`Counties without a rating area in ${tables}`, county);
      else if (zipCodes === undefined) for (const [prefix, area] of prefixes) add(area, county, prefix);
      else {
        for (const zipCode of zipCodes) {
          const [, area] = prefixes.find(([prefix]) => zipCode.startsWith(prefix)) ?? [];
          if (area === undefined) this.#gaps.add(`ZIP codes without a rating area in ${tables}`, zipCode);
          else add(area, county, zipCode);
        }
      }
    }
    if (areas.length === 0)
      this.#gaps.add(`Plans without a service area in ${this.#files.serviceAreas.table.file}`, label);
    else if (places.size === 0) this.#gaps.add('Plans without a county that has a rating area', label);
    return places;
  }
}

const byFirstDay = (a: RateGroup, b: RateGroup): number =>
  (a.validFrom ?? '').localeCompare(b.validFrom ?? '');

/** A period without an end holds until the next one starts. */
const overlaps = (earlier: RateGroup, later: RateGroup): boolean =>
  earlier.validTo !== undefined && earlier.validTo >= (later.validFrom ?? '');

function isWholeYear({ validFrom, validTo }: RateGroup, year: number): boolean {
  return (
    (validFrom === undefined || validFrom <= `${year}-01-01`) &&
    (validTo === undefined || validTo >= `${year}-12-31`)
  );
}

function toStoredPlaces({ counties, zipCodes }: Places): Pick<Premium, 'counties' | 'zipCodes'> {
  const parts = [...zipCodes].filter(([county]) => !counties.has(county));
  return present({
    counties: counties.size === 0 ? undefined : [...counties].sort(),
    zipCodes:
      parts.length === 0
        ? undefined
        : Object.fromEntries(parts.map(([county, codes]) => [county, [...codes]])),
  });
}
