/**
 * Updates a market's metadata around a write of plans: "withdrawals" clear it first, and "declarations" set it after.
 */

import { canonical } from '../../src/lib/json/canonical.ts';
import { type Send, toFailure } from '../writes/send.ts';
import type { StoredPlans } from './decision.ts';
import {
  type Declaration,
  type MarketDeclaration,
  type Sources,
  settle,
  toMarketPath,
  toSourceWithdrawal,
} from './declarations.ts';

/** What is sent about markets before the plans, and after them. */
export interface MarketWrites {
  readonly before: Declaration[];
  readonly after: Declaration[];
}

/**
 * Whether an import of a table or JSON must clear a market's `sources`, which say where its plans come from. Sources
 * that were checked against the landscape file (the government's list of prices) can stay, because quotes then detect
 * and point out later edits.
 *
 * @param sources undefined if the caller may not read them
 */
export function areOutdatedByEdits(sources: Sources | undefined): boolean {
  if (sources === undefined) return true;
  return sources.length > 0 && sources.every(({ source }) => source.landscape === 'unchecked');
}

/** Sends a declaration, and returns its `Change-Token`. */
export async function declare(send: Send, { market, body }: Declaration): Promise<string | undefined> {
  const response = await send('PATCH', toMarketPath(market), body);
  if (!response.ok) throw await toFailure(response);
  return response.headers.get('change-token') ?? undefined;
}

/** Sends the declarations, and removes each from `queue` once it is sent, so that a retry sends only the rest. */
export async function declareAll(
  send: Send,
  queue: Declaration[],
  refusedIds: readonly string[],
): Promise<void> {
  for (const declaration of [...queue]) {
    await declare(send, settle(declaration, refusedIds));
    queue.shift();
  }
}

/**
 * Returns the market requests that the import needs (`apply`), and those that would reverse it (`undo`). Leaves out
 * declarations that would change nothing.
 */
export async function compareMarkets(
  store: Pick<StoredPlans, 'readDeclaration'>,
  withdrawals: readonly Declaration[],
  declarations: readonly Declaration[],
): Promise<{ readonly apply: MarketWrites; readonly undo: MarketWrites }> {
  const toKey = ({ market, body }: Declaration) => `${toMarketPath(market)} ${Object.keys(body)}`;
  const withdrawn = new Set(withdrawals.map(toKey));
  const declared = new Set(declarations.map(toKey));
  const changed: Declaration[] = [];
  const former: Declaration[] = [];
  // Includes withdrawals that no declaration follows: importing a table clears a market's sources for good.
  for (const declaration of [...declarations, ...withdrawals.filter((each) => !declared.has(toKey(each)))]) {
    const { market, body } = declaration;
    const stored = (await store.readDeclaration(market)) ?? {};
    const parts = Object.keys(body) as (keyof MarketDeclaration)[];
    const before = Object.fromEntries(parts.map((part) => [part, stored[part] ?? []]));
    if (!withdrawn.has(toKey(declaration)) && canonical(before) === canonical(body)) continue;
    if (declared.has(toKey(declaration))) changed.push(declaration);
    // Declaring a benchmark plan removes it from `optionalPlans`, so the undo must restore that list, too.
    const optional = body.benchmarkPlans && { optionalPlans: stored.optionalPlans ?? [] };
    // The former sources hold only if all plans are restored.
    former.push({
      market,
      body: { ...before, ...optional },
      ...(body.sources && { ifRefused: toSourceWithdrawal(market) }),
    });
  }
  const benchmarks = withdrawals.filter(({ body }) => body.sources === undefined);
  const sources = changed.flatMap(({ market, body }) => (body.sources ? toSourceWithdrawal(market) : []));
  return {
    apply: { before: [...withdrawals], after: changed },
    undo: { before: [...benchmarks, ...sources], after: former },
  };
}
