import { toPlanPath } from '../../files/writes/send.ts';
import { type Api, call, read } from '../../local/api.ts';
import type { Plan } from '../../src/plan/types.ts';

const everyMs = 100;

/** Waits until none of the plans is pending. Resolves with false after `withinMs`. */
export async function untilSearchable(
  api: Api,
  plans: readonly string[],
  withinMs: number,
): Promise<boolean> {
  const endsMs = performance.now() + withinMs;
  for (const plan of plans) {
    while (await isPending(api, plan)) {
      if (performance.now() >= endsMs) return false;
      await Bun.sleep(everyMs);
    }
  }
  return true;
}

async function isPending(api: Api, plan: string): Promise<boolean> {
  try {
    const answer = await read(api, `${toPlanPath(plan)}/indexing`, { withinMs: 5_000 });
    // Without an answer, the plan never existed, or was deleted long ago. `Indexing` in the contract.
    return answer !== undefined && (JSON.parse(answer.text) as { state: string }).state === 'pending';
  } catch {
    return true;
  }
}

/**
 * Whether a search finds all documents of a plan at this revision or a later one. Returns undefined if there is no
 * complete answer. The audit detects surplus documents.
 */
export async function isFoundWhole(api: Api, plan: Plan, revision: number): Promise<boolean | undefined> {
  const filter = [{ term: { planId: plan.objectId } }, { range: { revision: { gte: revision } } }];
  try {
    const request = { body: { query: { bool: { filter } }, size: 0 }, withinMs: 5_000 };
    const { status, text } = await call(api, 'POST', '/v1/search', request);
    if (status !== 200) return undefined;
    // `SearchResult` in the contract.
    const { partial, total } = JSON.parse(text) as { partial: boolean; total: { value: number } };
    // A plan and its cost share, and three documents for each service.
    return partial ? undefined : total.value >= 2 + 3 * plan.linkedPlanServices.length;
  } catch {
    return undefined;
  }
}
