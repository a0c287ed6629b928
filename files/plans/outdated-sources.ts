import { type Decision, isWritten, type StoredPlans } from './decision.ts';
import {
  type Declaration,
  listQuotingMarkets,
  type MarketName,
  type Sources,
  toMarketPath,
  toSourceWithdrawal,
} from './declarations.ts';
import { areOutdatedByEdits } from './declare.ts';

/**
 * Clears the declared source (publisher and date) of each market that an import of tables or JSON changes, because it
 * no longer describes the plans. A market is an organization's plans in one state and year.
 */
export class OutdatedSources {
  readonly #stored: StoredPlans | undefined;
  /** Whether a write to each market must first clear its source, keyed by `toMarketPath`. */
  readonly #needsClearing = new Map<string, boolean>();

  constructor(stored: StoredPlans | undefined) {
    this.#stored = stored;
  }

  /** Returns the requests that must be sent before the decision is carried out. */
  async add(decision: Decision): Promise<Declaration[]> {
    const withdrawals: Declaration[] = [];
    for (const market of isWritten(decision) ? listQuotingMarkets([decision.plan, decision.former]) : []) {
      const path = toMarketPath(market);
      if (!this.#needsClearing.has(path))
        this.#needsClearing.set(path, areOutdatedByEdits(await readSources(this.#stored, market)));
      if (!this.#needsClearing.get(path) || (await isBlocked(this.#stored, decision))) continue;
      this.#needsClearing.set(path, false);
      withdrawals.push(toSourceWithdrawal(market));
    }
    return withdrawals;
  }
}

/** Returns a market's declared sources; undefined if the caller may not read them. */
export async function readSources(
  stored: StoredPlans | undefined,
  market: MarketName,
): Promise<Sources | undefined> {
  if (stored === undefined) return [];
  const declared = await stored.readDeclaration(market);
  return declared && (declared.sources ?? []);
}

/** Whether the plan is sent as create-only but already exists, so that the API will keep the stored one. */
export async function isBlocked(
  stored: StoredPlans | undefined,
  { kind, objectId, revision }: Decision,
): Promise<boolean> {
  if (kind !== 'new' || revision !== undefined || !(await stored?.isReadable())) return false;
  return (await stored?.find(objectId, undefined)) !== undefined;
}
