/**
 * Reads a consistent snapshot of an organization's plans and declarations, even while others write. A declaration holds
 * data about a whole state and year, such as its ZIP codes.
 */

import { isDeepStrictEqual } from 'node:util';
import { type Api, get, throwExplained } from '../../../cli/import/api.ts';
import { type ExportedChange, openExport } from '../../../cli/import/read-export.ts';
import { pack, unpack } from '../../../cli/packed.ts';
import { type MarketName, toMarketPath } from '../../../files/plans/declarations.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { listSoldCounties } from '../../../src/plan/rates/stated-rates.ts';
import type { MarketDeclaration, Plan } from '../../../src/plan/types.ts';
import { listStates } from './plan-groups.ts';

interface Declared {
  readonly market: MarketName;
  readonly body: MarketDeclaration;
  /** The declaration's `Change-Token`, which reveals if it was withdrawn and made again unchanged. */
  readonly token: string | null;
}

interface Snapshot {
  readonly plans: Iterable<Plan>;
  readonly declarations: readonly Declared[];
}

interface PackedPlan {
  readonly states: readonly string[];
  readonly planYear: number | undefined;
  readonly json: Uint8Array;
}

const maxAttempts = 10;

/** Throws an ExplainedError. */
export const readSnapshot = (api: Api, org: string, signal: AbortSignal): Promise<Snapshot> =>
  readAtOneMoment({ ...api, org }, org, signal).catch((error) => throwExplained(api, error));

async function readAtOneMoment(api: Api, org: string, signal: AbortSignal): Promise<Snapshot> {
  const source = openExport(api, signal, { skipsBenefits: true });
  const plans = new Map<string, PackedPlan>();
  const apply = async (changes: AsyncIterable<ExportedChange>) => {
    for await (const change of changes) {
      // The result becomes public, so do not rely on a gateway to pass on the header that names the organization.
      if (('deleted' in change ? change : change.plan)._org !== org) continue;
      if ('deleted' in change) plans.delete(change.deleted);
      else plans.set(change.plan.objectId, packPlan(change.plan, change.line));
    }
  };
  const read = () => readDeclarations(api, listMarkets(org, [...plans.values()]), signal);

  await apply(source.readPlans());
  // The change feed has no declarations. So read them before and after catching up with the feed: if they are the same
  // both times, they belong to the same moment as the plans.
  let before = await read();
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    await apply(source.readChanges(await source.readHead()));
    const declarations = await read();
    if (isDeepStrictEqual(declarations, before))
      return { plans: plans.values().map(unpackPlan), declarations };
    before = declarations;
  }
  throw new ExplainedError(
    'Nothing was published, because the market declarations keep changing. If an import is running, try again after it.',
  );
}

const packPlan = (plan: Plan, line: Uint8Array): PackedPlan => ({
  states: listStates(plan, listSoldCounties(plan)),
  planYear: plan.planYear,
  json: pack(line),
});

const unpackPlan = ({ json }: PackedPlan): Plan => JSON.parse(unpack(json));

function listMarkets(org: string, plans: readonly PackedPlan[]): MarketName[] {
  const placed = plans.flatMap(({ states, planYear }) =>
    planYear === undefined ? [] : states.map((state) => ({ state, planYear })),
  );
  // Include the neighboring years, because a year that has no plans yet, or no longer, can still have a declaration. It
  // may list ZIP codes, or map the previous year's plans to their successors.
  const years = [...new Set(placed.flatMap(({ planYear }) => [planYear - 1, planYear, planYear + 1]))].sort();
  const states = [...new Set(placed.map(({ state }) => state))].sort();
  return states.flatMap((state) => years.map((planYear) => ({ org, state, planYear })));
}

async function readDeclarations(
  api: Api,
  markets: readonly MarketName[],
  signal: AbortSignal,
): Promise<Declared[]> {
  const declarations: Declared[] = [];
  for (const market of markets) {
    const response = await get(api, `${toMarketPath(market)}&hasOptionalPlans=true`, signal, [400, 404]);
    if (!response.ok) continue;
    const body = (await response.json()) as MarketDeclaration;
    declarations.push({ market, body, token: response.headers.get('change-token') });
  }
  return declarations;
}
