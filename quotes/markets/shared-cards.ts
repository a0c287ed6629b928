/**
 * A "plan card" is the compact form of a plan that quotes work with. A "rate card" pairs a plan card with the rates
 * that apply in one county. This module shares both among counties, to save memory.
 */
import { isOtherVariant } from '../../src/es/lists/other-variants.ts';
import type { Rates } from '../../src/plan/rating/premium.ts';
import {
  type BenefitTerms,
  type PlanCard,
  type RateCard,
  toPlanCard,
} from '../../src/plan/rating/rate-card.ts';
import type { Plan } from '../../src/plan/types.ts';
import { type Part, SharedParts } from './shared-parts.ts';

/** A plan with its revision, as read from Redis or from the change stream. */
export interface PlanVersion {
  readonly plan: Plan;
  readonly revision: number;
}

export interface StoredCard extends PlanCard {
  readonly revision: number;
  /** The plan's `issuer` property. Unlike the card's `issuer`, it has no fallback. */
  readonly statedIssuer: string | undefined;
  /** The plan's `market` property as written, whereas `kind.market` is normalized. */
  readonly statedMarket: string | undefined;
  /** Whether a plan list with the parameter `variant=standard` leaves this plan out. */
  readonly isOtherVariant: boolean;
  /** The estimated memory that this card added, including the shared values that no earlier card had. */
  readonly bytes: number;
}

export interface StoredRateCard extends RateCard {
  readonly plan: StoredCard;
}

interface Shared {
  readonly card: StoredCard;
  readonly parts: readonly Part[];
  /** A one-element array for each item of `card.rates`, which rate cards share. */
  readonly singles: readonly (readonly Rates[])[];
  /** For each item of `card.rates`, the rate card shared by the counties in which only that item applies. */
  readonly rateCards: (StoredRateCard | undefined)[];
  /** The estimated memory of the card, without its shared `parts`. */
  readonly bytes: number;
  users: number;
}

/** The estimated base size of a card, including what quotes cache for it, such as its two lists of expected costs. */
const cardBytes = 1_320;
const rateCardBytes = 40;

/** A reference-counted pool of plan cards. All counties share one card for a plan, and cards share equal parts. */
export class SharedCards {
  readonly #cards = new Map<string, Shared>();
  readonly #parts = new SharedParts();
  #cardBytes = 0;

  get bytes(): number {
    return this.#cardBytes + this.#parts.bytes;
  }

  get(id: string): StoredCard | undefined {
    return this.#cards.get(id)?.card;
  }

  /**
   * Returns the card of this revision, and increments its reference count. A card of another revision is replaced.
   *
   * Only code that applies a plan's change may replace a card, because it first needs the old card to find the counties
   * to update. Code that loads a county therefore calls this only for plans without a card.
   */
  use({ plan, revision }: PlanVersion): StoredCard {
    const before = this.#cards.get(plan.objectId);
    if (before?.card.revision === revision) return this.useAgain(before.card);
    const shared = this.#create(plan, revision);
    shared.users += before?.users ?? 0;
    if (before !== undefined) this.#discard(before);
    this.#cards.set(plan.objectId, shared);
    this.#cardBytes += shared.bytes;
    return shared.card;
  }

  /** Increments the reference count of a card that `get` has just returned. */
  useAgain(card: StoredCard): StoredCard {
    const shared = this.#cards.get(card.objectId);
    if (shared !== undefined) shared.users += 1;
    return card;
  }

  release(id: string): void {
    const shared = this.#cards.get(id);
    if (shared === undefined) return;
    shared.users -= 1;
    if (shared.users > 0) return;
    this.#cards.delete(id);
    this.#discard(shared);
  }

  /** Pairs a pooled card with a county's rates. Counties with the same single item of `rates` share the result. */
  toRateCard(plan: StoredCard, rates: readonly Rates[]): StoredRateCard {
    const [only] = rates;
    const shared = this.#cards.get(plan.objectId);
    if (only === undefined || rates.length > 1 || shared === undefined) return { plan, rates };
    const at = plan.rates.indexOf(only);
    shared.rateCards[at] ??= { plan, rates: shared.singles[at] ?? rates };
    return shared.rateCards[at];
  }

  #create(plan: Plan, revision: number): Shared {
    const card = toPlanCard(plan);
    const parts: Part[] = [];
    const partBytes = this.#parts.bytes;
    const share = <Value>(text: string, value: Value, measure: (value: Value) => number): Value => {
      const part = this.#parts.use(text, value, measure);
      if (parts.includes(part)) this.#parts.release(part);
      else parts.push(part);
      return part.value;
    };
    const { rates, singles } = share(
      JSON.stringify(card.rates.map(toPlainRates)),
      { rates: card.rates, singles: card.rates.map((each) => [each]) },
      () => measureRates(card.rates),
    );
    // The card is not shared yet, so it is safe to modify.
    const benefits = card.benefits as Record<string, BenefitTerms>;
    const codes = Object.keys(benefits);
    // Count the property names only once, because JavaScriptCore shares them among objects of the same shape.
    share(`codes ${codes}`, undefined, () => 160 * codes.length);
    for (const code in benefits)
      benefits[code] = share(JSON.stringify(benefits[code]), benefits[code] as BenefitTerms, measureTerms);
    const shareName = (name: string | undefined) =>
      name && share(`name ${name}`, name, () => 2 * name.length);
    const issuer = shareName(card.issuer);
    const statedMarket = shareName(plan.market);
    const texts = JSON.stringify([plan.objectId, plan.planName, plan.documents]);
    const bytes =
      cardBytes + texts.length + 8 * parts.length + measureBenefits(codes) + rateCardBytes * rates.length;
    const addedBytes = bytes + this.#parts.bytes - partBytes;
    const stored = {
      ...card,
      rates,
      issuer,
      revision,
      statedIssuer: plan.issuer && issuer,
      statedMarket,
      isOtherVariant: isOtherVariant(plan),
      bytes: addedBytes,
    };
    return { card: stored, parts, singles, rateCards: new Array(rates.length), bytes, users: 1 };
  }

  #discard({ parts, bytes }: Shared): void {
    for (const part of parts) this.#parts.release(part);
    this.#cardBytes -= bytes;
  }
}

/** Estimates the memory of `benefits`. An object with more than 128 properties has its own table of names. */
const measureBenefits = ({ length }: readonly string[]): number => length * (length > 128 ? 70 : 10);

/** Replaces typed arrays with their hashes, because `JSON.stringify` would write them as objects, and slowly. */
const toPlainRates = (rates: Rates) => ({
  ...rates,
  byAge: rates.byAge && Bun.SHA256.hash(rates.byAge, 'base64'),
  tobaccoByAge: rates.tobaccoByAge && Bun.SHA256.hash(rates.tobaccoByAge, 'base64'),
});

/** Estimates the memory of a benefit's terms, including the `Tariff` that quotes derive from them. */
const measureTerms = (terms: BenefitTerms): number => 450 + JSON.stringify(terms).length;

function measureRates(rates: readonly Rates[]): number {
  let bytes = 0;
  for (const { counties, zipCodes = {}, byAge, tobaccoByAge, byTier } of rates) {
    const places = Object.values(zipCodes).reduce((sum, codes) => sum + 4 + codes.length, counties.length);
    const tables = [byAge, tobaccoByAge, byTier].filter((table) => table !== undefined).length;
    bytes += 220 + 24 * places + 300 * tables;
  }
  return bytes;
}

/** An estimate of the memory that a county needs for a rate card, besides what `SharedCards` counts. */
export const measureRateCard = ({ rates }: RateCard): number =>
  rates.length === 1 ? 10 : rateCardBytes + 64 + 8 * rates.length;
