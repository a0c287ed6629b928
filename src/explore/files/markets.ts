import { canonical } from '../../json/canonical.ts';
import { type Declaration, type MarketDeclaration, toMarketPath } from '../../plan-files/declarations.ts';
import type { FilesApi } from './api.ts';
import type { MarketWrites } from './writes.ts';

/** Returns what to send about markets to apply files, and to undo that. Leaves out what is declared already. */
export async function compareMarkets(
  api: FilesApi,
  withdrawals: readonly Declaration[],
  declarations: readonly Declaration[],
): Promise<{ readonly apply: MarketWrites; readonly undo: MarketWrites }> {
  const withdrawn = new Set(withdrawals.map(({ market }) => toMarketPath(market)));
  const changed: Declaration[] = [];
  const former: Declaration[] = [];
  for (const { market, body } of declarations) {
    const path = toMarketPath(market);
    const stored = (await api.get<MarketDeclaration>(path)) ?? {};
    const parts = Object.keys(body) as (keyof MarketDeclaration)[];
    const before = Object.fromEntries(parts.map((part) => [part, stored[part] ?? []]));
    const isWithdrawn = body.benchmarkPlans !== undefined && withdrawn.has(path);
    if (!isWithdrawn && canonical(before) === canonical(body)) continue;
    changed.push({ market, body });
    former.push({ market, body: before });
  }
  return { apply: { before: withdrawals, after: changed }, undo: { before: withdrawals, after: former } };
}
