/**
 * When the update of a market (a state and year) is held back, its old plans stay published. The market's index file
 * may record that they agree with the landscape file, CMS's list of plans by county. This module checks them against
 * the new landscape file, so that quotes do not claim an agreement that no longer holds.
 */

import { findCheck } from '../../comparison/evidence.ts';
import { checkMarkets } from '../../plan-files/landscape/check.ts';
import type { Landscape } from '../../plan-files/landscape/landscape.ts';
import { QuotedPlans } from '../../plan-files/landscape/quoted-plans.ts';
import type { Folder } from '../../published/folder.ts';
import type { MarketEntry, MarketIndex } from '../../published/format.ts';
import { unlessDamaged } from './data-files.ts';
import { readPlans } from './published-plans.ts';

/** Returns the counties that no longer agree, and an updated index that marks them; undefined if there are none. */
export async function recheck(
  folder: Folder,
  live: MarketEntry,
  landscapes: readonly Landscape[],
): Promise<{ readonly counties: readonly string[]; readonly index: MarketIndex } | undefined> {
  const index = await unlessDamaged(folder.read(live.index));
  const agreeing = index?.sources?.find(({ source }) => source.landscape === 'agrees');
  if (index === undefined || agreeing === undefined || landscapes.length === 0) return undefined;
  const quoted = new QuotedPlans();
  for await (const plan of readPlans(folder, [live])) quoted.add(plan);
  const name = { org: folder.manifest.org, state: live.state, planYear: live.planYear };
  const [comparison] = checkMarkets([{ name, quoted }], landscapes, false).comparisons;
  const counties = comparison
    ?.listCounties('differs')
    .filter((county) => findCheck(index, county) === 'agrees');
  if (!counties?.length) return undefined;
  // The new entry goes first, because readers use the first source that applies to a county.
  const differing = { source: { ...agreeing.source, landscape: 'differs' as const }, counties };
  return { counties, index: { ...index, sources: [differing, ...(index.sources ?? [])] } };
}
