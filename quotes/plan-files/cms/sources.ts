/**
 * Declares the source of each market that CMS's files change: publisher, date, and the result of the landscape check.
 * The import clears it before changing the market, and declares it again at the end. A market is an organization's
 * plans in one state and year. The landscape check compares the plans with CMS's landscape file, its list of plans and
 * prices by county.
 */

import { type Decision, isWritten, maxConcurrent, type StoredPlans } from '../../../files/plans/decision.ts';
import {
  type Declaration,
  listQuotingMarkets,
  type MarketName,
  type Sources,
  toMarketPath,
  toSourceWithdrawal,
} from '../../../files/plans/declarations.ts';
import type { Difference, Finding, MarketOptions } from '../../../files/plans/layout.ts';
import { isBlocked, readSources } from '../../../files/plans/outdated-sources.ts';
import { isFromCms } from '../../../files/plans/series.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { inGroups } from '../../../src/lib/groups.ts';
import { findKind } from '../../../src/plan/kind.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { type Fingerprints, listedVariants } from '../../rules/rating/fingerprint.ts';
import { checkMarkets } from '../landscape/check.ts';
import type { MarketComparison } from '../landscape/compare-market.ts';
import type { Landscape } from '../landscape/landscape.ts';
import { QuotedPlans } from '../landscape/quoted-plans.ts';
import type { ImportDates } from './import-dates.ts';

/** What the files say about themselves. It is filled in while they are read, before the first plan. */
export interface Provenance {
  readonly dates: ImportDates;
  readonly landscapes: readonly Landscape[];
  /** Set if there are only landscape files. It is the error to show if no stored plan can be checked against them. */
  readonly refusal: string | undefined;
}

interface Market {
  readonly name: MarketName;
  readonly quoted: QuotedPlans;
  /** The IDs of the plans that this import writes or deletes. */
  readonly written: Set<string>;
  /** What was declared before; undefined if the caller may not read that. */
  readonly former: Sources | undefined;
  /** Whether a stored plan is kept although the files have other values for it. */
  isOutdated: boolean;
  isAllFromCms: boolean;
}

export class MarketSources {
  readonly #org: string;
  readonly #stored: StoredPlans | undefined;
  readonly #markets = new Map<string, Market>();
  /** The IDs of plans whose final values are known from this import, and need not be read from the store. */
  readonly #decided = new Set<string>();
  readonly #provenance: Provenance;

  constructor({ org, stored }: MarketOptions, provenance: Provenance) {
    this.#provenance = provenance;
    this.#org = org;
    this.#stored = stored;
  }

  /** Returns the requests that must clear market sources before the decision is carried out. */
  async add(decision: Decision): Promise<Declaration[]> {
    const { objectId, kind, plan, former } = decision;
    const withdrawals: Declaration[] = [];
    for (const name of listQuotingMarkets([plan, former])) {
      const market = await this.#open(name);
      const isDeclared = market.former?.length !== 0;
      if (kind === 'kept' || kind === 'invalid') continue;
      if (await isBlocked(this.#stored, decision)) {
        market.isOutdated = true;
        continue;
      }
      if (isWritten(decision)) {
        if (isDeclared && market.written.size === 0) withdrawals.push(toSourceWithdrawal(name));
        market.written.add(objectId);
      }
      if (!this.#isListed(name.state)) continue;
      this.#decided.add(objectId);
      if (plan !== undefined) market.quoted.add(plan);
    }
    return withdrawals;
  }

  /**
   * Checks the markets of CMS files, and returns what to say and to declare about them.
   *
   * @throws {ExplainedError} if there is only a landscape file, and nothing to check against it
   */
  async end(
    isExtract: boolean,
  ): Promise<{ readonly findings: (Finding | Difference)[]; readonly declarations: Declaration[] }> {
    const { landscapes, dates, refusal } = this.#provenance;
    const isOnlyCheck = refusal !== undefined;
    if (isOnlyCheck)
      for (const state of new Set(landscapes.flatMap(({ states }) => [...states.keys()])))
        await this.#addStored(state);
    else
      for (const { name } of [...this.#markets.values()])
        if (this.#isListed(name.state)) await this.#addStored(name.state, name.planYear);
    const markets = [...this.#markets.values()];
    const { comparisons, findings } = checkMarkets(markets, landscapes, isExtract);
    if (isOnlyCheck && comparisons.length === 0) throw new ExplainedError(refusal);
    const isReadable = (await this.#stored?.isReadable()) ?? true;
    const declarations = markets.flatMap((market) => {
      const comparison = comparisons.find((each) => each.market === market.name);
      if (isOnlyCheck && comparison === undefined) return [];
      const [{ source: former } = { source: undefined }] = market.former ?? [];
      const isCms = !isOnlyCheck || (former === undefined && market.isAllFromCms);
      const stated = market.isOutdated ? undefined : dates.find(market.name.state, market.name.planYear);
      const date = stated ?? (market.isOutdated || market.written.size === 0 ? former?.date : undefined);
      return declare(market, comparison, isCms ? 'CMS' : former?.publisher, date, isReadable);
    });
    const notes = dates.describeUnreadable().map((text): Finding => ({ kind: 'note', text }));
    return { findings: [...notes, ...findings], declarations };
  }

  #isListed(state: string): boolean {
    return this.#provenance.landscapes.some(({ states }) => states.has(state));
  }

  /** Adds the stored plans that the import leaves as they are. Quotes show them, too. */
  async #addStored(state: string, planYear?: number): Promise<void> {
    const stored = this.#stored;
    if (stored === undefined || !(await stored.isReadable())) return;
    const objectIds = (await stored.listPlans(state, planYear)).filter(
      (objectId) =>
        !this.#decided.has(objectId) && listedVariants.includes(findKind({ objectId }).variant ?? '01'),
    );
    for (const group of inGroups(objectIds.sort(), maxConcurrent)) {
      for (const plan of await Promise.all(group.map((objectId) => stored.revisions.readPlan(objectId))))
        if (plan?.planYear !== undefined)
          await this.#addPlan({ org: this.#org, state, planYear: plan.planYear }, plan);
    }
  }

  async #addPlan(name: MarketName, plan: Plan): Promise<void> {
    const market = await this.#open(name);
    market.quoted.add(plan);
    market.isAllFromCms &&= isFromCms(plan);
  }

  async #open(name: MarketName): Promise<Market> {
    const key = toMarketPath(name);
    const market = this.#markets.get(key) ?? {
      name,
      quoted: new QuotedPlans(),
      written: new Set<string>(),
      former: await readSources(this.#stored, name),
      isOutdated: false,
      isAllFromCms: true,
    };
    this.#markets.set(key, market);
    return market;
  }
}

type Result = Omit<Sources[number], 'source'> & Pick<Sources[number]['source'], 'landscape'>;

function listResults(comparison: MarketComparison, fingerprints: Fingerprints): Result[] {
  const counties = comparison.listCounties('agrees');
  return [
    { landscape: 'differs', counties: comparison.listCounties('differs') },
    { landscape: 'agrees', counties, fingerprints: counties.map((county) => fingerprints.get(county)) },
  ];
}

/** @param isReadable whether stored plans could be read. If not, a refused write may mean that one has other values. */
function declare(
  { name, quoted, written, former = [] }: Market,
  comparison: MarketComparison | undefined,
  publisher: string | undefined,
  date: string | undefined,
  isReadable: boolean,
): Declaration {
  // Without a new check, the earlier result stands only if no plan has changed.
  const earlier = written.size > 0 ? [] : former;
  const results: Result[] =
    comparison === undefined
      ? earlier.map(({ source: { landscape }, ...place }) => ({ landscape, ...place }))
      : listResults(comparison, quoted.fingerprints);
  const checked = results.filter(
    ({ landscape, counties }) => landscape !== 'unchecked' && counties?.length !== 0,
  );
  const toSources = (all: readonly Result[], day: string | undefined): Sources =>
    [...all, { landscape: 'unchecked' } as const].map(({ landscape, ...place }) => ({
      source: { ...(publisher && { publisher }), ...(day && { date: day }), landscape },
      ...place,
    }));
  const differing = checked.filter(({ landscape }) => landscape === 'differs');
  return {
    market: name,
    body: { sources: toSources(checked, date) },
    ifRefused: { objectIds: written, body: { sources: toSources(differing, isReadable ? date : undefined) } },
  };
}
