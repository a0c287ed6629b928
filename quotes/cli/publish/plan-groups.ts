/**
 * Collects plans for publishing. They are kept as deduplicated JSON strings, so that a whole country fits in memory.
 */

import { withoutCustom } from '../../../src/plan/custom.ts';
import { stateOfCounty } from '../../../src/plan/places/counties.ts';
import { listSoldCounties } from '../../../src/plan/rates/stated-rates.ts';
import { toQuotedTerms } from '../../../src/plan/rating/rate-card.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { type PackedPlans, packBenefit } from '../../published/packed-plans.ts';
import type { PackedTerms } from '../../published/packed-terms.ts';

export interface KeptPlan {
  readonly objectId: string;
  readonly planYear: number;
  /** The states of the plan's counties, or its `state` if it has no counties. */
  readonly states: readonly string[];
  /** The codes of the counties where the plan is sold, sorted and separated by spaces. */
  readonly counties: string;
  readonly issuer: string;
  /** As JSON: each benefit, the premiums, and all other properties. */
  readonly benefits: readonly string[] | undefined;
  readonly premiums: string | undefined;
  readonly rest: string;
}

/** A group is split after this many characters of unpacked JSON. Hosts such as Cloudflare Pages allow 25 MiB a file. */
const maxGroupLength = 6_000_000;

export const listStates = ({ state }: Plan, counties: readonly string[]): string[] =>
  counties.length > 0
    ? [...new Set(counties.flatMap((each) => stateOfCounty(each) ?? []))]
    : [state ?? []].flat();

export class PlanGroups {
  readonly #texts = new Map<string, string>();
  readonly #plans = new Map<string, KeptPlan>();

  /**
   * Adds a plan, replacing any with the same ID. Returns false, and skips the plan, if it has no year or state, because
   * no quote could find it.
   */
  add(plan: Plan): boolean {
    const { benefits, premiums, ...rest } = withoutCustom(plan);
    const { objectId, planYear, issuer = '' } = plan;
    const counties = listSoldCounties(plan).toSorted();
    const states = listStates(plan, counties);
    if (planYear === undefined || states.length === 0) return false;
    this.#plans.set(objectId, {
      objectId,
      planYear,
      states,
      counties: this.#share(counties.join(' ')),
      issuer,
      benefits: benefits?.map((benefit) => this.#share(JSON.stringify(packBenefit(benefit, objectId)))),
      premiums: premiums && this.#share(JSON.stringify(premiums)),
      rest: JSON.stringify(rest),
    });
    return true;
  }

  isSold(objectId: string, planYear: number): boolean {
    const plan = this.#plans.get(objectId);
    return plan?.planYear === planYear && plan.counties !== '';
  }

  has(state: string, planYear: number): boolean {
    return this.#plans.values().some((plan) => plan.planYear === planYear && plan.states.includes(state));
  }

  listMarkets(): { readonly state: string; readonly planYear: number; readonly hasRates: boolean }[] {
    const markets = [...this.#plans.values()].flatMap(({ states, planYear, counties }) =>
      states.map((state) => ({ state, planYear, hasRates: counties !== '' })),
    );
    const groups = Map.groupBy(markets, ({ state, planYear }) => `${state} ${planYear}`);
    return [...groups.values()].flatMap(
      (group) => group.find(({ hasRates }) => hasRates) ?? group.slice(0, 1),
    );
  }

  /** A group has plans of one insurer that are sold in the same counties, so a shopper needs all of it or none. */
  listGroups(state: string, planYear: number): KeptPlan[][] {
    const plans = [...this.#plans.values()]
      .filter((plan) => plan.planYear === planYear && plan.states.includes(state))
      .sort((a, b) => (a.objectId < b.objectId ? -1 : 1));
    return [...Map.groupBy(plans, ({ counties, issuer }) => `${counties} ${issuer}`).values()].flatMap(split);
  }

  #share(text: string): string {
    const known = this.#texts.get(text);
    if (known === undefined) this.#texts.set(text, text);
    return known ?? text;
  }
}

function split(plans: readonly KeptPlan[]): KeptPlan[][] {
  const groups: KeptPlan[][] = [];
  let length = Number.POSITIVE_INFINITY;
  for (const plan of plans) {
    if (length > maxGroupLength) {
      groups.push([]);
      length = 0;
    }
    groups.at(-1)?.push(plan);
    length += [plan.rest, plan.premiums ?? '', ...(plan.benefits ?? [])].reduce(
      (sum, text) => sum + text.length,
      0,
    );
  }
  return groups;
}

/** Numbers texts in the order in which they first occur. */
export class Positions {
  readonly #positions = new Map<string, number>();

  of(text: string): number {
    const position = this.#positions.get(text) ?? this.#positions.size;
    this.#positions.set(text, position);
    return position;
  }

  /** Returns the JSON of a list of the texts, which are JSON themselves. */
  toList(): string {
    return `[${[...this.#positions.keys()].join(',')}]`;
  }
}

export function packPlans(group: readonly KeptPlan[]): PackedPlans {
  const [benefits, premiums] = [new Positions(), new Positions()];
  const plans = group.map((plan) => ({
    ...JSON.parse(plan.rest),
    benefits: plan.benefits?.map((text) => benefits.of(text)),
    premiums: plan.premiums && premiums.of(plan.premiums),
  }));
  return { benefits: JSON.parse(benefits.toList()), premiums: JSON.parse(premiums.toList()), plans };
}

/** Reduces plans to the terms that quotes need: without rates, which are in the county files, or unused texts. */
export function toTerms({ benefits, plans }: PackedPlans): PackedTerms {
  const [codes, terms, designs] = [new Positions(), new Positions(), new Positions()];
  const positions = benefits.map((benefit) => terms.of(JSON.stringify(toQuotedTerms(benefit))));
  const slim = plans.map(({ premiums, benefits: own = [], ...plan }) => {
    const list = codes.of(JSON.stringify(own.map((at) => benefits[at]?.code)));
    const design = designs.of(JSON.stringify([list, ...own.map((at) => positions[at])]));
    return { ...plan, linkedPlanServices: [], design };
  });
  const read = (texts: Positions) => JSON.parse(texts.toList());
  return { codes: read(codes), terms: read(terms), designs: read(designs), plans: slim };
}
