import { findInsurerId } from '../../src/plan/id.ts';
import type { Folder } from '../../src/published/folder.ts';
import type { Edition } from './edition.ts';

const listInsurers = (objectIds: readonly string[]) =>
  new Set(objectIds.map(findInsurerId).filter((id) => /^\d{5}$/.test(id)));

/**
 * Says why an edition may be only an extract, whose benchmarks would be wrong: it claims a whole market, but has only some
 * of the insurers that are published. One that also has other insurers is another market.
 */
export async function findVanishing(edition: Edition, previous: Folder): Promise<string[]> {
  const doubts: string[] = [];
  for (const market of previous.contents.markets) {
    const insurers = listInsurers(edition.listWholeMarket(market));
    if (insurers.size === 0) continue;
    const groups = await previous.read((await previous.read(market.index)).plans);
    const before = listInsurers(groups.flatMap(({ objectIds }) => objectIds));
    if (!insurers.isSubsetOf(before)) continue;
    for (const insurer of before.difference(insurers))
      doubts.push(`no plans of insurer ${insurer} for ${market.state} ${market.planYear}`);
  }
  return doubts;
}
