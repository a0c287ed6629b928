/**
 * Handles new files from CMS, the federal agency that publishes plan data, for a market (one state and year) that is
 * already stored. Files with a whole market are authoritative: a plan that they no longer list has been withdrawn.
 */

import {
  type Decision,
  maxConcurrent,
  type Note,
  type Rules,
  type StoredPlans,
  toLabel,
} from '../../../files/plans/decision.ts';
import type { Scope } from '../../../files/plans/declarations.ts';
import { findLostEdits, listOverwritten } from '../../../files/plans/edits.ts';
import type { Finding, MarketOptions } from '../../../files/plans/layout.ts';
import type { Listing, MarketFact } from '../../../files/plans/market-facts.ts';
import type { StatedPlan } from '../../../files/plans/stated-plan.ts';
import { inGroups } from '../../../src/lib/groups.ts';
import { toObjectId } from '../../../src/plan/id.ts';
import { countsTowardBenchmark, findKind } from '../../../src/plan/kind.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { listChanges } from '../../comparison/describe.ts';
import { listLosses } from '../../comparison/losses.ts';
import { measureStoredMarket } from '../../comparison/stored-market.ts';
import type { Landscape } from '../landscape/landscape.ts';

const maxDoubts = 10;

type Decide = (plan: StatedPlan) => Promise<Decision>;

/** Compares the markets that files list with the stored ones. */
export class CorrectedFiles {
  readonly #org: string;
  readonly #stored: StoredPlans | undefined;
  readonly #rules: Rules | undefined;
  readonly #scope: Scope;
  readonly #wholeIds = new Set<string>();
  /** The stored plans that the files lack. `isCertain` is false if a row with an unreadable ID could be that plan. */
  readonly absent: (readonly [objectId: string, isCertain: boolean])[] = [];
  /**
   * How markets would get worse if the files were treated as complete. Empty if `removesMissing` accepts such losses.
   */
  readonly #doubts: string[] = [];
  /** Which plans succeed last year's, and the counties of ZIP codes. Both are read before the lists of plans. */
  readonly #facts: MarketFact[] = [];
  readonly #landscapes: readonly Landscape[];

  constructor({ org, stored, rules, scope }: MarketOptions, landscapes: readonly Landscape[]) {
    this.#landscapes = landscapes;
    this.#org = org;
    this.#stored = stored;
    this.#rules = rules;
    this.#scope = scope;
  }

  /** Whether the files have the whole market of this plan. */
  isWhole(objectId: string): boolean {
    return this.#wholeIds.has(objectId);
  }

  /**
   * Returns the notes about the market.
   *
   * @param decide finds what the import would do with a plan
   */
  async add(fact: MarketFact, decide: Decide): Promise<Finding[]> {
    if (fact.kind === 'listing') return await this.#compare(fact, decide);
    this.#facts.push(fact);
    return [];
  }

  async #compare(listing: Listing, decide: Decide): Promise<Finding[]> {
    if (this.#scope === 'extract' || !(await this.#stored?.isReadable())) return [];
    const { state, planYear, plans, isComplete } = listing;
    const listed = new Set(plans.map(({ objectId }) => objectId));
    const stored = (await this.#stored?.listCmsPlans(state, planYear)) ?? [];
    const absent = stored.filter((objectId) => !listed.has(objectId)).sort();
    const lacksSilver = this.#scope === 'listed' && !plans.some(({ benchmark }) => benchmark === 'silver');
    if (lacksSilver && (await this.#findPlan(absent, isSilver))) {
      const text = `The files have no silver plans for ${state} ${planYear}, so they are imported as an extract.`;
      return [{ kind: 'note', text }];
    }
    for (const objectId of listed) this.#wholeIds.add(objectId);
    for (const objectId of absent) this.absent.push([objectId, isComplete]);
    if (stored.length === 0) return [];

    const name = { org: this.#org, state, planYear };
    const isOwn = (fact: MarketFact) =>
      fact.state === state && (fact.kind === 'zip-counties' || fact.planYear === planYear);
    const measures = await measureStoredMarket({
      name,
      scope: this.#scope,
      objectIds: new Set(stored),
      declared: (await this.#stored?.readDeclaration(name)) ?? {},
      facts: [...this.#facts.filter(isOwn), listing],
      landscapes: this.#landscapes,
      deciders: [
        ...listing.readers.map((read) => () => decide(read())),
        ...absent.map((objectId) => () => this.#assumeWithdrawn(objectId)),
      ],
    });
    if (!this.#rules?.removesMissing)
      this.#doubts.push(...listLosses(measures).map((loss) => `${state} ${planYear}: ${loss}`));
    // Without rules, the stored plans stay as they are.
    const changes = this.#rules === undefined ? [] : listChanges(measures);
    return changes.map((change) => ({ kind: 'note', text: `${state} ${planYear}: ${change}.` }));
  }

  /** Returns why the import is refused; undefined if no market would get worse. */
  refuse(): string | undefined {
    if (this.#doubts.length === 0) return undefined;
    const more = this.#doubts.length > maxDoubts ? `. And ${this.#doubts.length - maxDoubts} more` : '';
    return `Nothing is imported, because the files may be only an extract, or damaged. ${this.#doubts.slice(0, maxDoubts).join('. ')}${more}.`;
  }

  async *withdrawAbsent(): AsyncGenerator<Decision> {
    for (const group of inGroups(this.absent, maxConcurrent)) {
      const decisions = await Promise.all(group.map((each) => this.#withdraw(...each)));
      yield* decisions.filter((decision) => decision !== undefined);
    }
  }

  /** Decides about an absent plan. Returns undefined if it is the organization's own copy of a plan. */
  async #withdraw(objectId: string, isCertain: boolean): Promise<Decision | undefined> {
    const [stored, rules] = [this.#stored, this.#rules];
    const found = await stored?.find(objectId, undefined);
    if (stored === undefined || found === undefined) return undefined;
    const newest = await stored.revisions.readNewest(objectId, found.revision);
    if (isCopy(newest.plan)) return undefined;
    const common = { objectId, label: toLabel(objectId, newest.plan), former: newest.plan, cells: [] };
    const keep = (reason: string, remedy?: Note['remedy']): Decision => {
      const note = { text: `is no longer in the files, but is still offered${reason}`, remedy };
      return { ...common, kind: 'kept', notes: [note] };
    };
    if (!isCertain) return keep(', because a row without a readable plan ID may be meant for it');
    if (rules === undefined) return keep('', 'replace');
    const lost = await findLostEdits(
      newest,
      found.readSources?.() ?? newest.sources,
      stored.revisions,
      rules.subject,
    );
    if (lost !== undefined && !rules.overwrites) return keep(`, because ${lost.text}`, lost.remedy);
    const remarks = ['withdrawn, because it is no longer in the files'];
    const overwritten = listOverwritten(lost);
    return {
      ...common,
      kind: 'deleted',
      revision: newest.revision,
      sources: '',
      notes: [],
      remarks,
      overwritten,
    };
  }

  /**
   * For the comparison, treats an absent plan as deleted unless it was edited. An edited plan stays stored, so counting
   * it as lost would block every later import.
   */
  async #assumeWithdrawn(objectId: string): Promise<Decision | undefined> {
    const decision = await this.#withdraw(objectId, true);
    return decision && decision.notes[0]?.remedy !== 'overwrite'
      ? { ...decision, kind: 'deleted' }
      : decision;
  }

  async #findPlan(objectIds: readonly string[], fits: (plan: Plan) => boolean) {
    for (const objectId of objectIds) {
      const plan = await this.#stored?.revisions.readPlan(objectId);
      if (plan !== undefined && !isCopy(plan) && fits(plan)) return plan;
    }
    return undefined;
  }
}

function isSilver(plan: Plan): boolean {
  const kind = findKind(plan);
  return countsTowardBenchmark(kind) && !kind.isDental;
}

/** Whether a plan is an organization's own copy of a CMS plan. A copy keeps the attributes, but has another ID. */
const isCopy = ({ _org, objectId, planYear, attributes }: Plan): boolean =>
  objectId !== toObjectId(_org, attributes?.['hiosPlanId'] ?? '', planYear ?? '');
