import type { StoredPlan } from '../../../files/plans/decision.ts';
import type { Item, ReadOptions } from '../../../files/plans/layout.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import type { PremiumFiles } from './choose-files.ts';
import { Gaps } from './gaps.ts';
import { toRatedPlan } from './plan.ts';
import { CmsPremiums } from './premiums.ts';
import { stateRates } from './state-rates.ts';

/**
 * Reads the premiums of plans that are stored already. Plans without rates in the files keep theirs.
 *
 * @throws {ExplainedError} if stored plans are not to be changed
 */
export async function* readStoredPremiums(
  files: PremiumFiles,
  { listStored, states }: ReadOptions,
): AsyncGenerator<Item> {
  if (listStored === undefined)
    throw new ExplainedError(
      'These files only have rates. Add the Plan Attributes file or, in a terminal, the option --replace.',
    );
  const gaps = new Gaps();
  const premiums = yield* CmsPremiums.read(files, states, gaps);
  const plans: StoredPlan[] = [];
  for await (const plan of listStored(premiums.selectPlans())) plans.push(plan);
  const place = { file: files.rates.table.file, row: 0 };
  // Sorts by ID. An export lists recently changed plans last, so a resumed import would otherwise run in another order.
  for (const plan of plans.sort((a, b) => (a.objectId < b.objectId ? -1 : 1))) {
    const hiosPlanId = plan.attributes?.['hiosPlanId'];
    const rated = hiosPlanId === undefined ? undefined : toRatedPlan(hiosPlanId, plan);
    if (rated === undefined || !premiums.hasRates(rated)) continue;
    const found = premiums.find(rated);
    if (found.length === 0) continue;
    const [id, planYear] = [rated.standardId, String(rated.planYear)];
    yield {
      kind: 'plan',
      plan: { id, planYear, objectId: plan.objectId, isPublished: true, rates: stateRates(found, id, place) },
    };
  }
  premiums.accountForRates('whose plan is not stored');
  yield* gaps.list();
}
