/** The conditions of a list that the cards in memory can decide without the index. */
import { type Label, labels, toLabelTest } from '../../../src/es/lists/labels.ts';
import type { PlanFilter } from '../../../src/es/lists/plan-filter.ts';

/** What the index would have of a plan. */
interface Card {
  readonly planType: string;
  readonly state: string | undefined;
  readonly statedMarket: string | undefined;
  readonly metalLevel: string | undefined;
  readonly statedIssuer: string | undefined;
  readonly isOtherVariant: boolean;
}

export type CardTest = (card: Card) => boolean;

const readers: Readonly<Record<Label, (card: Card) => string | undefined>> = {
  planType: (card) => card.planType,
  state: (card) => card.state,
  market: (card) => card.statedMarket,
  metalLevel: (card) => card.metalLevel,
  issuer: (card) => card.statedIssuer,
};

/** Pricing a county applies these. */
const ofPricing = ['org', 'planYear', 'county', 'premiumMax'] as const;

const inMemory: ReadonlySet<string> = new Set<keyof PlanFilter>([...ofPricing, ...labels, 'variant']);

/** Returns a test for the cards of a county, or undefined if a condition needs the index. */
export function toCardTest(filter: PlanFilter): CardTest | undefined {
  if (Object.entries(filter).some(([name, value]) => value !== undefined && !inMemory.has(name)))
    return undefined;
  const tests: CardTest[] = filter.variant === undefined ? [] : [(card) => !card.isOtherVariant];
  for (const label of labels) {
    const wanted = filter[label];
    if (wanted === undefined) continue;
    const [accepts, read] = [toLabelTest(label, wanted), readers[label]];
    tests.push((card) => accepts(read(card)));
  }
  return (card) => tests.every((test) => test(card));
}
