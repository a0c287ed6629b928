/**
 * Measures how a market differs from its earlier version, for a published folder and a store alike. It takes one plan
 * at a time, and keeps only counts and the rates of the plans that can decide a benchmark. A market is an
 * organization's plans in one state and year. The benchmark is the premium of the second-cheapest silver plan, on which
 * tax credits are based.
 */

import { getOrAdd } from '../../src/lib/get-or-add.ts';
import { canonical } from '../../src/lib/json/canonical.ts';
import { findHiosIssuerId, toShownId } from '../../src/plan/id.ts';
import { findKind, isYes } from '../../src/plan/kind.ts';
import { listSoldCounties } from '../../src/plan/rates/stated-rates.ts';
import type { MarketDeclaration, Plan } from '../../src/plan/types.ts';
import { BenchmarkCards, type Benchmarks, compareBenchmarks } from './counties.ts';
import { type Evidence, findCheck } from './evidence.ts';
import { type ComparedPlan, isQuoted, openTally, type Tallies, tallyFields } from './fields.ts';
import { PlanMoves } from './plan-moves.ts';

/** What a quote cannot do without. `plans` stands for the plan itself. */
export const essentials = {
  plans: 'plans',
  premiums: 'rates',
  benefits: 'benefits',
  drugLists: 'drug lists',
};

export interface Insurer {
  name: string;
  /** The field tallies of the insurer's plans, without fictional examples. */
  readonly tallies: Tallies;
  /** The keys of `essentials` that at least one of the insurer's plans has in the new version. */
  readonly has: Set<string>;
}

export interface Measures {
  readonly insurers: readonly Insurer[];
  /**
   * The number of plans in the earlier version, without fictional examples. All variants of a plan count as one. A
   * plan's variants are its versions with different cost sharing, each stored under its own ID.
   */
  readonly planCount: number;
  readonly addedVariants: number;
  readonly hasOnlyExamples: boolean;
  readonly moves: PlanMoves;
  readonly benchmarks: Benchmarks;
  /** The market's declared lists (`crosswalk`, `zipCodes`) that differ, with their lengths. */
  readonly lists: readonly { readonly name: string; readonly before: number; readonly after: number }[];
  /**
   * The counties that agreed with the landscape file, and now differ from it. Empty if the plans are the same. The
   * landscape file is the government's list of plans and prices by county.
   */
  readonly contradicted: readonly string[];
  /** Whether the landscape file confirms a county's new benchmarks. */
  isConfirmed(county: string): boolean;
}

export const findHiosId = ({ objectId, attributes }: Plan): string | undefined =>
  findHiosIssuerId(attributes?.['hiosPlanId'] ?? toShownId(objectId));

export const isReal = ({ attributes }: Pick<Plan, 'attributes'>): boolean =>
  !isYes(attributes?.['fictional']);

export class MarketChange {
  readonly #state: string;
  readonly #planYear: number;
  readonly #insurers = new Map<string | undefined, Insurer>();
  readonly #planIds = new Set<string>();
  readonly #cards = { before: new BenchmarkCards(), after: new BenchmarkCards() };
  readonly #moves: PlanMoves;
  #isChanged = false;
  #addedVariants = 0;
  #hasOnlyExamples = true;

  constructor(
    { state, planYear }: { readonly state: string; readonly planYear: number },
    evidence: Evidence,
  ) {
    this.#state = state;
    this.#planYear = planYear;
    this.#moves = new PlanMoves(state, planYear, evidence);
  }

  /** Adds a plan variant as it was and as it would be. For one that is known to be the same, pass one object twice. */
  add(former: ComparedPlan | undefined, next: ComparedPlan | undefined): void {
    if (former !== undefined) this.#cards.before.add(former);
    if (next !== undefined) this.#cards.after.add(next);
    // Fictional example plans count as absent: removing one is no loss, and adding one replaces no real plan.
    const [before, after] = [former, next].map((plan) => (plan && isReal(plan) ? plan : undefined));
    const plan = before ?? after;
    if (plan === undefined) return;
    this.#isChanged ||= before === undefined || after === undefined;
    // An insurer without a federal (HIOS) ID is identified by its name. The earlier version's name is used, so that a
    // corrected name does not look like a lost insurer.
    const { tallies, has } = this.#openInsurer(plan);
    if (after !== undefined) {
      this.#hasOnlyExamples = false;
      has.add('plans');
      for (const field of ['premiums', 'benefits', 'drugLists'] as const)
        if (after[field]?.length) has.add(field);
    }
    if (before === undefined) {
      this.#addedVariants++;
      return;
    }
    const planId = findKind(before).standardId;
    this.#planIds.add(planId);
    const plans = openTally(tallies, 'plans');
    plans.had++;
    if (after === undefined) {
      plans.lost++;
      plans.losers.add(planId);
      return;
    }
    const fields = tallyFields(tallies, planId, before, after).filter(isQuoted);
    this.#isChanged ||= fields.length > 0;
    this.#moves.add(before, after, fields);
  }

  /** Returns the measurements, given the market's declaration before and after the change. */
  measure(before: MarketDeclaration, after: MarketDeclaration): Measures {
    const cards = this.#cards;
    const counties = new Set([
      ...listSoldCounties({ premiums: cards.before.cards.flatMap(({ rates }) => rates) }),
      ...(before.sources ?? []).flatMap((each) => each.counties ?? []),
    ]);
    return {
      insurers: [...this.#insurers.values()],
      planCount: this.#planIds.size,
      addedVariants: this.#addedVariants,
      hasOnlyExamples: this.#hasOnlyExamples,
      moves: this.#moves,
      benchmarks: compareBenchmarks(
        this.#state,
        this.#planYear,
        { plans: cards.before, declared: before },
        { plans: cards.after, declared: after },
      ),
      lists: (['crosswalk', 'zipCodes'] as const).flatMap((name) => {
        const [old = [], now = []] = [before[name], after[name]];
        return canonical(old) === canonical(now) ? [] : { name, before: old.length, after: now.length };
      }),
      contradicted: [...counties].filter(
        (county) =>
          this.#isChanged && findCheck(before, county) === 'agrees' && findCheck(after, county) === 'differs',
      ),
      isConfirmed: (county) =>
        findCheck(after, county) === 'agrees' && !this.#moves.unconfirmed.counties.has(county),
    };
  }

  #openInsurer(plan: Plan): Insurer {
    const [id, issuer] = [findHiosId(plan), plan.issuer];
    const name = id === undefined || issuer?.includes(id) ? issuer : `${issuer ?? 'insurer'} ${id}`;
    return getOrAdd(this.#insurers, id ?? issuer, () => ({
      name: name ?? 'the insurer without a name',
      tallies: new Map(),
      has: new Set<string>(),
    }));
  }
}
