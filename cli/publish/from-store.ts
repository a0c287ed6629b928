import { getOrAdd } from '../../src/insurance/plan-files/cms/values.ts';
import { listBenchmarkGroups } from '../../src/insurance/rules/rating/declaration.ts';
import { Fingerprints, settleSources } from '../../src/insurance/rules/rating/fingerprint.ts';
import { toPlanCard } from '../../src/insurance/rules/rating/rate-card.ts';
import type { MarketDeclaration } from '../../src/plan/types.ts';
import { ApiTarget } from '../drugs/api-target.ts';
import { type Api, get, requestMarket } from '../import/api.ts';
import { PlanChecks } from '../import/plan-checks.ts';
import { readExport } from '../import/read-export.ts';
import type { Edition } from './edition.ts';

/** Adds the current plans of the edition's organization, what it has declared, and its drug data. Throws a ExplainedError. */
export async function addStore(edition: Edition, api: Api, signal: AbortSignal): Promise<void> {
  const { org } = edition;
  const checks = new PlanChecks(undefined);
  const byYear = new Map<number | undefined, Fingerprints>();
  const fingerprintsOf = (planYear?: number) => getOrAdd(byYear, planYear, () => new Fingerprints());
  for await (const { plan } of readExport(api, signal)) {
    // An operator's export has the plans of all organizations.
    if (plan._org !== org) continue;
    edition.addPlan(plan);
    checks.add(plan);
    fingerprintsOf(plan.planYear).add(toPlanCard({ ...plan, benefits: [] }));
  }
  await checks.end();
  const markets = edition.listMarkets();
  // A crosswalk or a list of ZIP codes may have been declared for a year that has no plans yet, or no longer.
  const years = new Set(markets.flatMap(({ planYear }) => [planYear - 1, planYear, planYear + 1]));
  for (const state of new Set(markets.map((market) => market.state))) {
    for (const planYear of years) {
      const response = await requestMarket((path) => get(api, path, signal, [400, 404]), {
        org,
        state,
        planYear,
      });
      if (!response.ok) continue;
      const stored = (await response.json()) as MarketDeclaration;
      const declared = stored.optionalPlans
        ? { ...stored, benchmarkPlans: listBenchmarkGroups(stored), optionalPlans: [] }
        : stored;
      const sources = declared.sources && settleSources(declared.sources, fingerprintsOf(planYear));
      edition.declare({ state, planYear }, { ...declared, ...(sources && { sources }) });
    }
  }
  const drugs = new ApiTarget(api, signal, org);
  const names = await drugs.readNames();
  if (names !== undefined) edition.drugs.setNames(names);
  for (const insurer of edition.insurers.list()) {
    const lists = await drugs.readLists(insurer);
    if (lists !== undefined) edition.drugs.setLists(insurer, lists);
  }
}
