/** A household's drugs in the plans of one market: whether each is covered, and as which service it is paid. */

import { fromCents, toCents } from '../../../src/plan/money.ts';
import { type Market, oncePerMarket } from '../../../src/plan/rating/market.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { QuotedDrug, QuotePerson } from '../../../src/plan/types.ts';
import { shrinkCount } from '../care/months.ts';
import { toPlanId } from '../renewal/crosswalk.ts';
import { type Catalog, defaultFills, toCatalog } from './catalog.ts';
import { type Coverage, findCoverage, isCovered } from './coverage.ts';
import type { DrugList, ListsByPlan } from './lists.ts';
import { chooseGeneric, findSecondGeneric, firstGeneric } from './second-generic.ts';
import type { TierKind } from './tier-kinds.ts';
import { findTypical, type TypicalDrug } from './typical-price.ts';

/** What is known about drugs in one market. */
export interface DrugData {
  readonly lists: ListsByPlan;
  readonly catalog: Catalog;
}

export const noDrugData: DrugData = { lists: new Map(), catalog: toCatalog() };

/** One person's drug in one list. */
export interface CoveredDrug extends Coverage {
  readonly rxcui: string;
  /** The position among the request's people, and among those who enroll. */
  readonly person: number;
  readonly enrollee: number;
  /** In the months of coverage. */
  readonly fills: number;
  /** Of one fill of what the person would take, in cents. The price of a brand is not that of its generic. */
  readonly price: number | undefined;
  readonly isInsulin: boolean;
}

/** In cents, or why it is unknown. */
export type DrugCost = number | NonNullable<QuotedDrug['costUnknownReason']>;

export type EstimatedDrug = Pick<QuotedDrug, 'estimatedCost' | 'firstMonthCost' | 'estimate'>;

const listPlanIds = oncePerMarket(({ cards }) => [...new Set(cards.map(({ plan }) => toPlanId(plan)))]);

export class HouseholdDrugs {
  readonly #data: DrugData;
  readonly #asked: readonly Omit<CoveredDrug, keyof Coverage>[];
  readonly #enrollees: readonly QuotePerson[];
  readonly #market: Market;
  readonly #typical = new Map<string, TypicalDrug>();
  #lists: readonly DrugList[] | undefined;
  /** Most of a county's plans share their list with others. */
  readonly #byList = new Map<DrugList | undefined, readonly CoveredDrug[]>();

  constructor(
    people: readonly QuotePerson[],
    enrollees: readonly QuotePerson[],
    data: DrugData,
    market: Market,
    months = 12,
  ) {
    this.#enrollees = enrollees;
    this.#data = data;
    this.#market = market;
    let person = -1;
    this.#asked = enrollees.flatMap((each, enrollee) => {
      person = people.indexOf(each, person + 1);
      return (each.drugs ?? []).map(({ rxcui, fills = defaultFills, price }) => ({
        rxcui,
        person,
        enrollee,
        fills: shrinkCount(fills, months),
        price: price === undefined ? undefined : toCents(price),
        isInsulin: data.catalog.drugs.get(rxcui)?.isInsulin === true,
      }));
    });
  }

  get isEmpty(): boolean {
    return this.#asked.length === 0;
  }

  get hasInsulin(): boolean {
    return this.#asked.some(({ isInsulin }) => isInsulin);
  }

  countYearlyFills(enrollee: number): number {
    return (this.#enrollees[enrollee]?.drugs ?? []).reduce((sum, { fills = defaultFills }) => sum + fills, 0);
  }

  findList(plan: PlanCard): DrugList | undefined {
    return this.isEmpty ? undefined : this.#data.lists.get(toPlanId(plan));
  }

  /** Returns the drugs in the order of the request. */
  findIn(plan: PlanCard): readonly CoveredDrug[] {
    const list = this.findList(plan);
    let drugs = this.#byList.get(list);
    if (drugs === undefined) {
      const { catalog } = this.#data;
      drugs = this.#asked.map(({ rxcui, person, enrollee, fills, price, isInsulin }) => {
        const { coverage, listing, alternative, listedAs } = findCoverage(rxcui, list, catalog);
        const ownPrice = coverage === 'generic-listed' ? undefined : price;
        return {
          rxcui,
          person,
          enrollee,
          fills,
          price: ownPrice,
          isInsulin,
          coverage,
          listing,
          alternative,
          listedAs,
        };
      });
      this.#byList.set(list, drugs);
    }
    return drugs;
  }

  /** Returns what the drug's tier probably means. */
  findKind({ listing }: CoveredDrug, plan: PlanCard): TierKind | undefined {
    return listing && this.findList(plan)?.findKind(listing, this.#data.catalog);
  }

  /** Returns what the person would take: the drug or, if only that is listed, its generic. */
  findTypical({ rxcui, alternative = rxcui }: CoveredDrug): TypicalDrug {
    const { lists, catalog } = this.#data;
    this.#lists ??= [...new Set(listPlanIds(this.#market).flatMap((id) => lists.get(id) ?? []))];
    const typical =
      this.#typical.get(alternative) ?? findTypical(alternative, this.#lists, catalog, this.#market.planYear);
    this.#typical.set(alternative, typical);
    return typical;
  }

  areCoveredBy(plan: PlanCard): boolean {
    return this.findIn(plan).every(isCovered);
  }

  /** Returns a drug as a quote shows it. */
  describe(drug: CoveredDrug, plan: PlanCard, cost?: DrugCost, estimated?: EstimatedDrug): QuotedDrug {
    const { person, rxcui, coverage, listing, alternative, listedAs } = drug;
    const { drugs } = this.#data.catalog;
    return {
      person,
      rxcui,
      name: drugs.get(rxcui)?.name,
      coverage,
      alternative:
        alternative === undefined ? undefined : { rxcui: alternative, name: drugs.get(alternative)?.name },
      // Another package needs its whole name.
      listedAs: listedAs?.genericRxcui === rxcui ? listedAs.brand : listedAs?.name,
      tier: listing?.tiers.join(', ') || undefined,
      service: findService(drug, plan),
      needsPriorAuthorization: listing?.needsPriorAuthorization,
      needsStepTherapy: listing?.needsStepTherapy,
      hasQuantityLimit: listing?.hasQuantityLimit,
      cost: typeof cost === 'number' ? fromCents(cost) : undefined,
      costUnknownReason: typeof cost === 'string' ? cost : undefined,
      estimatedCost: estimated?.estimatedCost,
      firstMonthCost: estimated?.firstMonthCost,
      estimate: typeof cost === 'number' && assumesNothing(estimated) ? undefined : estimated?.estimate,
    };
  }
}

const assumesNothing = ({ estimate }: Partial<EstimatedDrug> = {}): boolean =>
  estimate?.priceSource === 'request' && !estimate.isServiceAssumed && estimate.insulinCap === undefined;

/** Returns the benefit that pays for a drug, if its tier says which. */
export function findService({ listing }: Coverage, plan: PlanCard): string | undefined {
  if (listing === undefined || listing.price === 'free') return undefined;
  const { price, genericLevel } = listing;
  const { benefits } = plan;
  // A tier with a single meaning keeps it in a plan that states no price for it.
  const named = price.length === 1 ? price[0] : price.find((service) => benefits[service] !== undefined);
  if (genericLevel === undefined || (named !== undefined && named !== firstGeneric)) return named;
  const second = findSecondGeneric(plan);
  // With a benefit for preferred generics as well, the plain one is in the middle.
  if (second === undefined || (named !== undefined && benefits['preferred-generic-drugs'] !== undefined))
    return named;
  return chooseGeneric(genericLevel, second, plan);
}
