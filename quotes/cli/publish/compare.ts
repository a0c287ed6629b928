/** Compares the new version of a market (the plans of one state and year) with its published version. */

import { count } from '../../../src/lib/count.ts';
import { toShownId } from '../../../src/plan/id.ts';
import type { MarketDeclaration, Plan } from '../../../src/plan/types.ts';
import { listChanges } from '../../comparison/describe.ts';
import { fromDeclaration, fromLandscapes } from '../../comparison/evidence.ts';
import { listLosses } from '../../comparison/losses.ts';
import { findHiosId, MarketChange } from '../../comparison/market-change.ts';
import type { Folder } from '../../published/folder.ts';
import type { FileName, MarketEntry } from '../../published/format.ts';
import { unlessDamaged } from './data-files.ts';
import type { FileFacts } from './edition.ts';
import { listGroups, readGroup } from './published-plans.ts';

interface Figures {
  readonly insurers: number;
  /**
   * The number of counties that have a benchmark plan: the silver plan from whose premium tax credits are calculated.
   */
  readonly credits: number;
  /** The number of insurers that have a drug list. */
  readonly drugLists: number;
}

export interface Comparison {
  readonly before: Figures | undefined;
  readonly after: Figures;
  readonly isFictional: boolean;
  /**
   * Whether the new plans are declared to be all that are sold in the market. Otherwise, the benchmark plan is unknown,
   * so a quote estimates a tax credit only if its request gives `credit` or `benchmark`.
   */
  readonly isWhole: boolean;
  /** Descriptions of the differences. Empty if the market had no plans, or only fictional ones. */
  readonly changes: readonly string[];
  /** The ways in which the market would get worse, if any. */
  readonly reasons: readonly string[];
}

export const givesWayToNothing = 'its real plans would give way to nothing';

/** @param folder reads the files of both `former` and `entry` */
export async function compareMarket(
  folder: Folder,
  former: MarketEntry | undefined,
  entry: MarketEntry,
  facts: FileFacts | undefined,
): Promise<Comparison> {
  const [old, now] = [await openVersion(folder, former), await openVersion(folder, entry)];
  const evidence = facts ? fromLandscapes(facts.landscapes, entry) : fromDeclaration(now.declared);
  const change = new MarketChange(entry, evidence);
  const unreadable: string[] = [];
  for await (const [before, after] of pairPlans(folder, former, entry)) {
    change.add(before && old.take(before), after && now.take(after));
    if (before && !after && facts?.unreadable.has(before.objectId))
      unreadable.push(toShownId(before.objectId));
  }
  const measures = change.measure(old.declared, now.declared);
  const { benchmarks, planCount, hasOnlyExamples } = measures;
  const [oldSource, source] = [old, now].map(({ declared }) => JSON.stringify(declared.sources));
  const others = oldSource === source ? [] : ['it changes the date or the landscape check of its source'];
  return {
    before: former && old.count(benchmarks.before),
    after: now.count(benchmarks.after),
    isFictional: hasOnlyExamples,
    isWhole: Boolean(now.declared.benchmarkPlans?.length),
    changes: planCount === 0 ? [] : [...listChanges(measures), ...others],
    reasons:
      planCount > 0 && hasOnlyExamples
        ? ['its real plans would give way to the examples']
        : [...listLosses(measures), ...describeUnreadable(unreadable)],
  };
}

/**
 * Reports published plans that could not be read from the new files. They are still sold, but the folder would lose
 * them, because publishing replaces a market as a whole.
 */
const describeUnreadable = (ids: readonly string[]): string[] =>
  ids.length === 0
    ? []
    : [`it would lose ${count(ids.length, 'plan variant')} that cannot be read, such as ${ids[0]}`];

/** Reads what a market has besides its plans, and counts the insurers of the plans passed to `take`. */
async function openVersion(folder: Folder, entry: MarketEntry | undefined) {
  const read = async <Content>(name: FileName<Content> | undefined) =>
    name === undefined ? undefined : await unlessDamaged(folder.read(name));
  const { benchmarkPlans = [], sources = [] } = (await read(entry?.index)) ?? {};
  const declared: MarketDeclaration = {
    benchmarkPlans,
    sources,
    crosswalk: (await read(entry?.crosswalk)) ?? [],
    zipCodes: (await read(entry?.zipCodes)) ?? [],
  };
  const drugIndex = await read(entry?.drugLists);
  const [insurers, withDrugs] = [new Set<string | undefined>(), new Set<string | undefined>()];
  return {
    declared,
    take(plan: Plan) {
      const hiosId = findHiosId(plan);
      const drugLists = hiosId === undefined ? undefined : drugIndex?.[hiosId];
      insurers.add(hiosId ?? plan.issuer);
      if (drugLists !== undefined) withDrugs.add(hiosId);
      return { ...plan, drugLists };
    },
    count: (credits: number): Figures => ({ insurers: insurers.size, credits, drugLists: withDrugs.size }),
  };
}

/** Yields each plan as it was and as it is. Only one file of new plans and their former versions are in memory. */
async function* pairPlans(
  folder: Folder,
  former: MarketEntry | undefined,
  entry: MarketEntry,
): AsyncGenerator<readonly [Plan | undefined, Plan | undefined]> {
  const [oldGroups, groups] = [await listGroups(folder, former), await listGroups(folder, entry)];
  async function* readOld(isWanted: (objectId: string) => boolean) {
    for (const group of oldGroups.filter(({ objectIds }) => objectIds.some(isWanted)))
      yield* (await readGroup(folder, group)).filter(({ objectId }) => isWanted(objectId));
  }
  for (const group of groups) {
    const plans = new Map((await readGroup(folder, group)).map((plan) => [plan.objectId, plan]));
    for await (const before of readOld((objectId) => plans.has(objectId))) {
      yield [before, plans.get(before.objectId)];
      plans.delete(before.objectId);
    }
    for (const plan of plans.values()) yield [undefined, plan];
  }
  const staying = new Set(groups.flatMap(({ objectIds }) => objectIds));
  for await (const before of readOld((objectId) => !staying.has(objectId))) yield [before, undefined];
}
