/**
 * Decides which version of each market (a state and year) a folder gets. One market at a time is built in memory and
 * compared with its published version. Without `removeMissing`, a market that would get worse is "held": the published
 * version stays, and the new one is not written.
 */

import { ExplainedError } from '../../../src/lib/explained-error.ts';
import type { Folder } from '../../published/folder.ts';
import { folderFormat, type MarketEntry } from '../../published/format.ts';
import { type Comparison, compareMarket, givesWayToNothing } from './compare.ts';
import type { DataFiles } from './data-files.ts';
import { byMarket, type Edition, isSameEntry, toKey } from './edition.ts';
import { isNamed, type MarketName, type PublishOptions } from './options.ts';
import { hasRealPlans } from './published-plans.ts';
import { recheck } from './recheck.ts';

export interface MarketResult extends MarketName {
  readonly result: 'new' | 'replaced' | 'unchanged' | 'held' | 'removed';
  /** How the market gets worse, or would have. */
  readonly reasons: readonly string[];
}

export interface Change extends MarketResult {
  /** The market as it was published before this run. */
  readonly former?: MarketEntry | undefined;
  /** The market as this run has built it, even if it is held. */
  readonly entry?: MarketEntry | undefined;
  readonly comparison?: Comparison | undefined;
  /** For a held market: the counties whose published plans differ from CMS's new list of plans by county. */
  readonly outdated?: readonly string[] | undefined;
}

export interface Choice {
  /** The markets that the folder will have. */
  readonly markets: readonly MarketEntry[];
  /** The outcome for each market that has or had plans. */
  readonly changes: readonly Change[];
}

const withPlans = (entry: MarketEntry | undefined) => (entry?.planCount ? entry : undefined);

/** Throws an ExplainedError, before it writes anything, if two organizations' plans would be in the folder. */
export async function chooseMarkets(
  files: DataFiles,
  previous: Folder | undefined,
  edition: Edition,
  options: PublishOptions,
): Promise<Choice> {
  const live = new Map(previous?.contents.markets.map((entry) => [toKey(entry), entry]));
  const own = edition.listNames();
  const isRemoved = (market: MarketName) =>
    isNamed(options.remove, market) || isNamed(options.retire, market);
  const isKept = (market: MarketName) => !options.isEverything && !edition.isWithdrawn(market);
  const staying = [...live.values()].filter((market) => !isRemoved(market));
  const folder = toReader(files, edition);

  if (previous !== undefined && previous.manifest.org !== edition.org) {
    if (staying.some(isKept) || (!options.removeMissing && (await hasRealPlans(folder, staying)))) {
      const replace = options.isEverything ? ' To replace them, add --remove-missing.' : '';
      throw new ExplainedError(
        `The folder has the plans of ${previous.manifest.org}, not of ${edition.org}. Add --org with that organization, or name another folder.${replace}`,
      );
    }
  }

  async function refuseExamples(): Promise<string[]> {
    const lasts = (market: MarketName) =>
      !options.removeMissing || (isKept(market) && !edition.hasPlans(market));
    const isReal = await hasRealPlans(folder, staying.filter(lasts));
    return isReal ? ['the examples are not added to a folder with real plans'] : [];
  }

  const [markets, changes] = [[] as MarketEntry[], [] as Change[]];

  async function choose(name: MarketName): Promise<void> {
    const published = live.get(toKey(name));
    const former = withPlans(published);
    const draft = files.draft();
    const kept = isKept(name) ? published : undefined;
    const isGone = isRemoved(name) || (kept === undefined && !own.has(toKey(name)));
    const built = isGone ? undefined : await edition.writeEntry(draft.files, name, kept);
    const entry = withPlans(built);
    const isSame = isSameEntry(entry, former);
    const facts = edition.fileFacts.get(toKey(name));
    const comparison =
      entry && !isSame
        ? await compareMarket(toReader(draft.files, edition), former, entry, facts)
        : undefined;
    const isEmptied =
      entry === undefined &&
      former !== undefined &&
      !isRemoved(name) &&
      (await hasRealPlans(folder, [former]));
    const losses = isEmptied ? [givesWayToNothing] : (comparison?.reasons ?? []);
    const refusals = former === undefined && comparison?.isFictional ? await refuseExamples() : [];
    const isHeld = refusals.length > 0 || (losses.length > 0 && !options.removeMissing);
    if (!isHeld && !options.dryRun) await draft.commit();
    const chosen = isHeld ? published : built;
    const failed = isHeld && former && facts ? await recheck(folder, former, facts.landscapes) : undefined;
    if (chosen !== undefined)
      markets.push(
        failed && !options.dryRun ? { ...chosen, index: await files.write(failed.index) } : chosen,
      );
    if (entry === undefined && former === undefined) return;
    const outcome = isSame ? 'unchanged' : entry === undefined ? 'removed' : former ? 'replaced' : 'new';
    const [result, reasons] = [isHeld ? 'held' : outcome, [...losses, ...refusals]] as const;
    const { state, planYear } = name;
    changes.push({ state, planYear, result, reasons, former, entry, comparison, outdated: failed?.counties });
  }

  const names = new Map<string, MarketName>([...live, ...own]);
  const { plans = [], others = [] } = Object.groupBy(names.values(), (name) =>
    edition.hasPlans(name) || withPlans(live.get(toKey(name))) ? 'plans' : 'others',
  );
  for (const name of plans) await choose(name);
  for (const name of others) {
    // A year without plans may have ZIP codes, which are also used to find shoppers' counties in the state's other
    // years. So it stays as published while any of those years is held.
    const isHeld = changes.some(({ state, result }) => state === name.state && result === 'held');
    const published = live.get(toKey(name));
    if (!isHeld || isRemoved(name)) await choose(name);
    else if (published !== undefined) markets.push(published);
  }
  return { markets: markets.sort(byMarket), changes: changes.sort(byMarket) };
}

/** Wraps data files in a `Folder` with a placeholder manifest, so that they can be read before they are published. */
const toReader = (files: DataFiles, { org }: Edition): Folder => ({
  manifest: { format: folderFormat, date: '', org, credits: [], contents: '' },
  contents: { markets: [], places: {} },
  read: (name) => files.read(name),
});
