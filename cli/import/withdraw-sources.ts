/**
 * A market (one state and year) has `sources`, which say who published its plans, such as the federal agency CMS. This
 * module clears them when a JSON file changes the market, so that quotes do not attribute the changed plans to CMS.
 */

import { stateOfPlan } from '../../insurance/plan-files/cms/values.ts';
import {
  listQuotingMarkets,
  type MarketName,
  toMarketPath,
  toSourceWithdrawal,
} from '../../insurance/plan-files/declarations.ts';
import { areOutdatedByEdits } from '../../insurance/plan-files/declare.ts';
import { readSources } from '../../insurance/plan-files/sources.ts';
import { withoutStaleTexts } from '../../insurance/rules/care/stale-texts.ts';
import { parseObjectId } from '../../src/plan/id.ts';
import type { Plan } from '../../src/plan/types.ts';
import type { Declarer } from './declarer.ts';
import type { ExportedPlans } from './exported-plans.ts';
import type { ImportLine } from './sender.ts';

/** Passes lines on, and withdraws the sources of a market before the first line that would change it. */
export async function* withdrawSources(
  lines: AsyncIterable<ImportLine>,
  stored: ExportedPlans,
  declarer: Declarer,
  replaces: boolean,
): AsyncGenerator<ImportLine, void, undefined> {
  const isDue = new Map<string, boolean>();
  const wouldChange = async ({ objectId, plan }: Change, { org }: MarketName) => {
    if (!(await stored.isReadable())) return true;
    const found = await stored.find(objectId, plan);
    if (plan === undefined) return found?.org === org;
    return found === undefined || (replaces && !found.isSame);
  };
  for await (const line of lines) {
    const change = readChange(line.bytes);
    for (const market of change?.markets ?? []) {
      const path = toMarketPath(market);
      if (!isDue.has(path)) isDue.set(path, areOutdatedByEdits(await readSources(stored, market)));
      if (change === undefined || !isDue.get(path) || !(await wouldChange(change, market))) continue;
      await declarer.withdraw(toSourceWithdrawal(market));
      isDue.set(path, false);
    }
    yield line;
  }
}

interface Change {
  readonly objectId: string;
  /** Undefined if the line deletes the plan. */
  readonly plan: Plan | undefined;
  readonly revision: number | undefined;
  readonly markets: readonly MarketName[];
}

const decoder = new TextDecoder();

/** Parses an unvalidated line. Returns undefined if it is too malformed to read; the API will refuse such a line. */
export function readChange(bytes: Uint8Array | undefined): Change | undefined {
  try {
    const line = JSON.parse(decoder.decode(bytes)) as Plan & {
      readonly plan?: Plan;
      readonly revision?: number;
      readonly delete?: string;
    };
    const plan = line.delete === undefined ? withoutStaleTexts(line.plan ?? line) : undefined;
    const objectId = line.delete ?? plan?.objectId ?? '';
    // The ID of a CMS plan names its market, even if the line deletes the plan or moves it elsewhere.
    const { org, id = '', planYear } = parseObjectId(objectId) ?? {};
    const state = stateOfPlan(id);
    // Any organization can use an ID that begins with another's name. Such a plan is not in that one's market.
    const isOwn = org !== undefined && org === (plan?._org ?? org);
    const own = !isOwn || state === undefined || planYear === undefined ? [] : [{ org, state, planYear }];
    return { objectId, plan, revision: line.revision, markets: [...own, ...listQuotingMarkets([plan])] };
  } catch {
    return undefined;
  }
}
