/** Says what changes do to tax credits, before they are written. */
import { ExplainedError } from '../../../lib/explained-error.ts';
import { groupBy } from '../../../lib/group-by.ts';
import { inGroups } from '../../../lib/groups.ts';
import { mergePlans } from '../../../plan/document/merge.ts';
import { findVariantInId } from '../../../plan/id.ts';
import type { Plan } from '../../../plan/types.ts';
import {
  type CreditEffect,
  findCreditEffect,
  listAffectedMarkets,
} from '../../rules/checks/credit-effect.ts';
import type { PlanChange } from '../../rules/checks/plan-change.ts';
import { maxConcurrent } from '../decision.ts';
import { type MarketDeclaration, type MarketName, toMarketPath } from '../declarations.ts';
import { readMarkets } from '../read-markets.ts';
import { toPlanPath } from '../revisions.ts';
import { read, readChange, type Send, type Written } from './history.ts';
import type { UndoResult } from './undo.ts';

/** Each takes several requests, and stays in memory. */
export const maxComparedPlans = 300;

export const tooManyPlans: CreditEffect = {
  mayChange: true,
  lines: [`Tax credits may change. The effect is not calculated for more than ${maxComparedPlans} plans.`],
};

async function readEach<Item, Value>(items: readonly Item[], readOne: (item: Item) => Promise<Value>) {
  const values: Value[] = [];
  for (const group of inGroups(items, maxConcurrent)) values.push(...(await Promise.all(group.map(readOne))));
  return values;
}

export async function readCreditEffect(send: Send, changes: readonly PlanChange[]): Promise<CreditEffect> {
  const reader = {
    readDeclaration: (market: MarketName) =>
      read<MarketDeclaration>(send, `${toMarketPath(market)}&hasOptionalPlans=true`),
    readPlans: async (objectIds: readonly string[]) =>
      (await readEach(objectIds, (id) => read<Plan>(send, toPlanPath(id)))).flatMap((plan) => plan ?? []),
  };
  try {
    return findCreditEffect(changes, await readMarkets(reader, listAffectedMarkets(changes)));
  } catch (error) {
    if (!(error instanceof ExplainedError)) throw error;
    return { mayChange: true, lines: [`The effect on tax credits is unknown. ${error.message}`] };
  }
}

/**
 * @param writes newest first
 * @param checked their dry run
 */
export async function readUndoEffect(
  send: Send,
  writes: readonly Written[],
  checked: UndoResult,
): Promise<CreditEffect> {
  const kept = new Set(checked.conflicts.flatMap(({ objectIds }) => objectIds));
  // Only the variant on the exchange can be a benchmark.
  const mayCount = ({ objectId }: Written) =>
    !kept.has(objectId) && (findVariantInId(objectId) ?? '01') === '01';
  const byPlan = [...groupBy(writes.filter(mayCount), ({ objectId }) => objectId)];
  if (byPlan.length > maxComparedPlans) return tooManyPlans;
  const changes = await readEach(byPlan, async ([objectId, own]): Promise<PlanChange> => {
    const { before, after } = await readChange(send, own);
    const present = await read<Plan>(send, toPlanPath(objectId));
    return {
      before: present,
      after: before && after && present ? mergePlans(after, before, present).plan : before,
    };
  });
  return await readCreditEffect(send, changes);
}
