/**
 * Writes the files of one state and year. A "group" is a set of one insurer's plans that are sold in the same counties.
 * Its "terms" are what a quote needs of those plans, apart from the rates, which are in a file for each county.
 */
import { stateOfCounty } from '../../../src/plan/places/counties.ts';
import { type DeclaredPlans, listStatewidePlans } from '../../../src/plan/rating/declaration.ts';
import type { Premium } from '../../../src/plan/types.ts';
import {
  type CountyFile,
  type FileName,
  hasStateAndYear,
  type MarketEntry,
  type MarketIndex,
  type PlanList,
} from '../../published/format.ts';
import { pick } from '../../published/packed-plans.ts';
import { type PackedTerms, toSteps } from '../../published/packed-terms.ts';
import type { DataFiles } from './data-files.ts';
import { type KeptPlan, type PlanGroups, Positions, packPlans, toTerms } from './plan-groups.ts';

/**
 * Each group normally has its own file of terms. If a county has more groups than this, the smallest ones share files,
 * because over HTTP/1.1, a browser downloads only six at a time. Houston has 23 groups, half of them with only a few
 * dental plans.
 */
const maxTermFiles = 12;
const maxJoinedPlans = 200;

interface Group {
  readonly plans: readonly KeptPlan[];
  readonly terms: FileName<PackedTerms>;
  readonly counties: ReadonlySet<string>;
  /** For each distinct list of premiums, a function that returns its `CountyRates` in a county as JSON. */
  readonly rates: readonly ((county: string) => string)[];
  /** For each plan, its position in `rates`. */
  readonly positions: readonly (number | undefined)[];
}

export async function writeMarket(
  files: DataFiles,
  plans: PlanGroups,
  market: Pick<MarketEntry, 'state' | 'planYear'>,
  { benchmarkPlans = [], sources }: DeclaredPlans,
): Promise<MarketEntry> {
  const { state, planYear } = market;
  const list: PlanList[number][] = [];
  const groups: Group[] = [];
  for (const group of plans.listGroups(state, planYear)) {
    const packed = packPlans(group);
    list.push({ objectIds: group.map(({ objectId }) => objectId), file: await files.write(packed) });
    const counties = group[0]?.counties.split(' ').filter((county) => stateOfCounty(county) === state) ?? [];
    if (counties.length === 0) continue;
    groups.push({
      plans: group,
      terms: await files.write(toTerms(packed)),
      counties: new Set(counties),
      rates: packed.premiums.map(toCountyRates),
      positions: packed.plans.map(({ premiums }) => premiums),
    });
  }
  const codes = [...new Set(groups.flatMap(({ counties }) => [...counties]))].sort();
  const counties: Record<string, FileName<CountyFile>> = {};
  const joined = new Map<string, FileName<PackedTerms>>();
  for (const county of codes) {
    const parts = [];
    for (const part of toParts(groups.filter((group) => group.counties.has(county))))
      parts.push({ groups: part, terms: await writeTerms(files, part, joined) });
    counties[county] = await files.writeText(toCountyFile(parts, county));
  }
  const soldPlans = [...listStatewidePlans(benchmarkPlans)].filter((id) => plans.isSold(id, planYear));
  const objectIds = list.flatMap((group) => group.objectIds);
  return {
    state,
    planYear,
    planCount: objectIds.length,
    counties: codes.map((county) => county.slice(2)).join(' '),
    hasOtherIds: !objectIds.every((id) => hasStateAndYear(id, market)),
    index: await files.write<MarketIndex>({
      benchmarkPlans,
      // Fingerprints detect later edits of plans. Published plans cannot be edited, so they need none.
      ...(sources?.length && { sources: sources.map(({ fingerprints: _, ...entry }) => entry) }),
      soldPlans,
      counties,
      plans: await files.write<PlanList>(list),
    }),
  };
}

/** Assigns a county's groups to files of terms. Beyond `maxTermFiles` groups, the smallest groups share files. */
function toParts(groups: readonly Group[]): (readonly Group[])[] {
  if (groups.length <= maxTermFiles) return groups.map((group) => [group]);
  const bySize = groups.toSorted((a, b) => b.plans.length - a.plans.length);
  const parts = bySize.slice(0, maxTermFiles - 1).map((group) => [group]);
  return [...parts, ...splitBySize(bySize.slice(maxTermFiles - 1))];
}

/** Splits the groups that share files, so that each file stays far below the size limits of static hosts. */
function splitBySize(groups: readonly Group[]): Group[][] {
  const parts: Group[][] = [];
  let planCount = Number.POSITIVE_INFINITY;
  for (const group of groups) {
    planCount += group.plans.length;
    if (planCount > maxJoinedPlans) {
      parts.push([]);
      planCount = group.plans.length;
    }
    parts.at(-1)?.push(group);
  }
  return parts;
}

/** @param joined a cache of the files that combine several groups, which counties in the same service areas reuse */
async function writeTerms(
  files: DataFiles,
  part: readonly Group[],
  joined: Map<string, FileName<PackedTerms>>,
) {
  const key = part.map(({ terms }) => terms).join(' ');
  if (part.length === 1) return key;
  const name = joined.get(key) ?? (await files.write(toTerms(packPlans(part.flatMap(({ plans }) => plans)))));
  joined.set(key, name);
  return name;
}

/** Returns the JSON of a `CountyFile`. It is put together from texts, because most rates recur in dozens of counties. */
function toCountyFile(
  parts: readonly { readonly terms: FileName<PackedTerms>; readonly groups: readonly Group[] }[],
  county: string,
): string {
  const rates = new Positions();
  const toPositions = (group: Group) => {
    const inCounty = group.rates.map((toText) => rates.of(toText(county)));
    return group.positions.map((at) => pick(inCounty, at));
  };
  const groups = parts.map((part) => ({ terms: part.terms, rates: part.groups.flatMap(toPositions) }));
  return `{"groups":${JSON.stringify(groups)},"rates":${rates.toList()}}`;
}

function toCountyRates(premiums: readonly Premium[]): (county: string) => string {
  const entries = premiums.map(({ counties, zipCodes, ...premium }) => ({
    premium,
    text: JSON.stringify({
      ...premium,
      prices: toSteps(premium.prices),
      tobaccoPrices: toSteps(premium.tobaccoPrices),
    }),
    counties: new Set(counties),
    zipCodes,
  }));
  return (county) => {
    const covering = entries.filter(
      ({ counties, zipCodes }) => counties.has(county) || zipCodes?.[county] !== undefined,
    );
    const areas = new Set(covering.map(({ premium }) => premium.ratingArea));
    const texts = entries.flatMap((entry) => {
      const { ratingArea, validFrom } = entry.premium;
      if (!covering.includes(entry))
        return areas.has(ratingArea) ? JSON.stringify({ premium: { ratingArea, validFrom } }) : [];
      const place = JSON.stringify({
        isWhole: entry.counties.has(county) || undefined,
        zipCodes: entry.zipCodes?.[county],
      });
      return `{"premium":${entry.text},${place.slice(1)}`;
    });
    return `[${texts.join(',')}]`;
  };
}
