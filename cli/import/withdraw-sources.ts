/**
 * A market (one state and year) has `sources`, which say who published its plans, such as the federal agency CMS. This
 * module clears them when a JSON file changes the market, so that quotes do not attribute the changed plans to CMS.
 */

import { stateOfPlan } from '../../files/plans/cms/values.ts';
import {
  listQuotingMarkets,
  type MarketName,
  toMarketPath,
  toSourceWithdrawal,
} from '../../files/plans/declarations.ts';
import { areOutdatedByEdits } from '../../files/plans/declare.ts';
import { readSources } from '../../files/plans/sources.ts';
import { tree } from '../../src/es/generated/tree.ts';
import { findNow } from '../../src/lib/days.ts';
import { completePlan, isWhole } from '../../src/plan/brief/complete.ts';
import { withoutStaleTexts } from '../../src/plan/care/stale-texts.ts';
import { parseObjectId } from '../../src/plan/id.ts';
import type { Plan, PlanInput } from '../../src/plan/types.ts';
import type { ApiSupplier } from './api-supplier.ts';
import type { Declarer } from './declarer.ts';
import type { ExportedPlans } from './exported-plans.ts';
import type { ImportLine } from './sender.ts';

/** Passes lines on, and withdraws the sources of a market before the first line that would change it. */
export async function* withdrawSources(
  lines: AsyncIterable<ImportLine>,
  stored: ExportedPlans,
  supplier: ApiSupplier,
  declarer: Declarer,
  replaces: boolean,
): AsyncGenerator<ImportLine, void, undefined> {
  const isDue = new Map<string, boolean>();
  const wouldChange = async ({ bytes }: ImportLine, change: Change, { org }: MarketName) => {
    if (!(await stored.isReadable())) return true;
    const { objectId } = change;
    const plan = change.isBrief ? await completeFromStore(bytes, supplier) : change.plan;
    if (change.isBrief && plan === undefined) return false;
    const found = await stored.find(objectId, plan);
    if (plan === undefined) return found?.org === org;
    return found === undefined || (replaces && !found.isSame);
  };
  for await (const line of lines) {
    const change = await readOwnedChange(line.bytes, supplier);
    for (const market of change?.markets ?? []) {
      const path = toMarketPath(market);
      if (!isDue.has(path)) isDue.set(path, areOutdatedByEdits(await readSources(stored, market)));
      if (change === undefined || !isDue.get(path) || !(await wouldChange(line, change, market))) continue;
      await declarer.withdraw(toSourceWithdrawal(market));
      isDue.set(path, false);
    }
    yield line;
  }
}

/** Like `readChange`, but also finds the organization of a plan that states none, which its markets need. */
async function readOwnedChange(
  bytes: Uint8Array | undefined,
  supplier: ApiSupplier,
): Promise<Change | undefined> {
  const change = readChange(bytes, supplier.knownOrg);
  if (change?.plan === undefined || change.statedOrg !== undefined) return change;
  const isInMarket = change.markets.length > 0 || parseObjectId(change.objectId) !== undefined;
  // Other plans need it only for the checks of their variants, which must not stop an import.
  const org = await (isInMarket
    ? supplier.findOwner(change.objectId)
    : supplier.findOrg().catch(() => undefined));
  // Without an organization, the API refuses the line.
  if (org === undefined) return undefined;
  return org === change.plan._org ? change : readChange(bytes, org);
}

/** Returns a brief plan as it would be stored; undefined if the API would refuse it. */
async function completeFromStore(
  bytes: Uint8Array | undefined,
  supplier: ApiSupplier,
): Promise<Plan | undefined> {
  // Imported lazily, because loading the validators would slow the start of every command.
  const { readPlanLine } = await import('./read-plan-line.ts');
  return (await readPlanLine(bytes, supplier)).plan;
}

interface Change {
  readonly objectId: string;
  /** Undefined if the line deletes the plan. A brief plan is completed as if it were new. */
  readonly plan: Plan | undefined;
  readonly isBrief: boolean;
  readonly statedOrg: string | undefined;
  readonly revision: number | undefined;
  readonly markets: readonly MarketName[];
}

const decoder = new TextDecoder();

/**
 * Parses an unvalidated line. Returns undefined if it is too malformed to read; the API will refuse such a line.
 *
 * @param owner the organization of a plan that states none
 */
export function readChange(bytes: Uint8Array | undefined, owner = ''): Change | undefined {
  try {
    const line = JSON.parse(decoder.decode(bytes)) as PlanInput & {
      readonly plan?: PlanInput;
      readonly revision?: number;
      readonly delete?: string;
    };
    const input = line.delete === undefined ? (line.plan ?? line) : undefined;
    const whole =
      input && (isWhole(tree, input) ? input : completePlan(tree, input, { org: owner, now: findNow() }));
    const plan = whole && withoutStaleTexts(whole);
    const objectId = line.delete ?? plan?.objectId ?? '';
    // The ID of a CMS plan names its market, even if the line deletes the plan or moves it elsewhere.
    const { org, id = '', planYear } = parseObjectId(objectId) ?? {};
    const state = stateOfPlan(id);
    // Any organization can use an ID that begins with another's name. Such a plan is not in that one's market.
    const isOwn = org !== undefined && org === (plan?._org ?? org);
    const own = !isOwn || state === undefined || planYear === undefined ? [] : [{ org, state, planYear }];
    return {
      objectId,
      plan,
      isBrief: whole !== input,
      statedOrg: input?._org,
      revision: line.revision,
      markets: [...own, ...listQuotingMarkets([plan])],
    };
  } catch {
    return undefined;
  }
}
