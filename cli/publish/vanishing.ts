/** Files replace a market as a whole. Those that have only a part of it would make its benchmarks wrong, or unknown. */
import { findInsurerId } from '../../src/plan/id.ts';
import { isYes } from '../../src/plan/kind.ts';
import type { Folder } from '../../src/published/folder.ts';
import type { MarketEntry } from '../../src/published/format.ts';
import type { PackedPlans } from '../../src/published/packed-plans.ts';
import type { Edition } from './edition.ts';

type Plans = PackedPlans['plans'];

const parts: Readonly<Record<string, (plan: Plans[number]) => boolean>> = {
  plans: () => true,
  rates: ({ premiums }) => premiums !== undefined,
  benefits: ({ benefits = [] }) => benefits.length > 0,
};

const listInsurers = (plans: Plans) =>
  new Set(plans.map(({ objectId }) => findInsurerId(objectId)).filter((id) => /^\d{5}$/.test(id)));

const areFictional = (plans: Plans) => plans.every(({ attributes }) => isYes(attributes?.['fictional']));

/** Says what the edition lacks of the whole markets that it replaces. */
export async function findVanishing(edition: Edition, previous: Folder): Promise<string[]> {
  const doubts: string[] = [];
  for (const market of previous.contents.markets) {
    const now = edition.listPlans(market);
    // A damaged market can be replaced.
    const before = now.length === 0 ? [] : await readWholeMarket(previous, market).catch(() => []);
    // A whole market of entirely different insurers is no extract of the published one.
    const isOther =
      edition.isWhole(market) && !areFictional(now) && listInsurers(now).isDisjointFrom(listInsurers(before));
    if (isOther || areFictional(before)) continue;
    for (const insurer of listInsurers(before)) {
      const has = (plans: Plans, test: (typeof parts)[string]) =>
        plans.some((plan) => findInsurerId(plan.objectId) === insurer && test(plan));
      const [part] = Object.entries(parts).find(([, test]) => has(before, test) && !has(now, test)) ?? [];
      if (part !== undefined)
        doubts.push(`no ${part} of insurer ${insurer} for ${market.state} ${market.planYear}`);
    }
  }
  return doubts;
}

/** Returns no plans for a market that is not declared whole. */
async function readWholeMarket(folder: Folder, market: MarketEntry): Promise<Plans> {
  const index = await folder.read(market.index);
  const plans: Plans[] = [];
  if (index.benchmarkPlans.length > 0)
    for (const { file } of await folder.read(index.plans)) plans.push((await folder.read(file)).plans);
  return plans.flat();
}
