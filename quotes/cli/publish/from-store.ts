import type { Api } from '../../../cli/import/api.ts';
import { PlanChecks } from '../../../cli/import/plan-checks.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { listBenchmarkGroups } from '../../../src/plan/rating/declaration.ts';
import { toPlanCard } from '../../../src/plan/rating/rate-card.ts';
import { Fingerprints, settleSources } from '../../rules/rating/fingerprint.ts';
import { ApiTarget } from '../drugs/api-target.ts';
import type { Edition } from './edition.ts';
import { readSnapshot } from './snapshot.ts';

/**
 * Reads one organization's data from the API into an edition (the content to publish): its plans, its drug data, and
 * what it has declared about each state and year, such as ZIP codes. Throws an ExplainedError.
 */
export async function addStore(edition: Edition, api: Api, signal: AbortSignal): Promise<void> {
  const { org } = edition;
  const checks = new PlanChecks(undefined);
  const byYear = new Map<number | undefined, Fingerprints>();
  const fingerprintsOf = (planYear?: number) => getOrAdd(byYear, planYear, () => new Fingerprints());
  const { plans, declarations } = await readSnapshot(api, org, signal);
  for (const plan of plans) {
    edition.addPlan(plan);
    checks.add(plan);
    fingerprintsOf(plan.planYear).add(toPlanCard({ ...plan, benefits: [] }));
  }
  await checks.end();
  for (const { market, body } of declarations) {
    const declared = body.optionalPlans
      ? { ...body, benchmarkPlans: listBenchmarkGroups(body), optionalPlans: [] }
      : body;
    const sources = declared.sources && settleSources(declared.sources, fingerprintsOf(market.planYear));
    edition.declare(market, { ...declared, ...(sources && { sources }) });
  }
  const drugs = new ApiTarget(api, signal, org);
  const names = await drugs.readNames();
  if (names !== undefined) edition.drugs.setNames(names);
  for (const insurer of edition.insurers.list()) {
    const lists = await drugs.readLists(insurer);
    if (lists !== undefined) edition.drugs.setLists(insurer, lists);
  }
}
