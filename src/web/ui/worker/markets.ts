import {
  type Declaration,
  type MarketDeclaration,
  toMarketPath,
  toSourceWithdrawal,
} from '../../../insurance/plan-files/declarations.ts';
import { canonical } from '../../../json/canonical.ts';
import type { FilesApi } from './api.ts';
import type { MarketWrites } from './writes.ts';

/** Returns what to send about markets to apply files, and to undo that. Leaves out what is declared already. */
export async function compareMarkets(
  api: FilesApi,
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
    const stored = (await api.get<MarketDeclaration>(`${toMarketPath(market)}&hasOptionalPlans=true`)) ?? {};
    const parts = Object.keys(body) as (keyof MarketDeclaration)[];
    const before = Object.fromEntries(parts.map((part) => [part, stored[part] ?? []]));
    if (!withdrawn.has(toKey(declaration)) && canonical(before) === canonical(body)) continue;
    if (declared.has(toKey(declaration))) changed.push(declaration);
    // Declaring a plan takes it off the optional ones.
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
