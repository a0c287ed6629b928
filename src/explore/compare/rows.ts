import { byImportance, findOutside, isImportant, listServices, type Service } from '../../plan/benefits.ts';
import { toMoney, toPrice } from '../../plan/cost-sharing.ts';
import { nameIssuer } from '../../plan/id.ts';
import { findKind } from '../../plan/kind.ts';
import type { Plan, Quote } from '../../plan/types.ts';
import { type Figure, listOfferFigures, listPlanFigures } from '../finder/figures.ts';
import { listTraits } from '../finder/offer-card.tsx';
import type { Offer } from '../finder/quotes.ts';
import { listTerms } from '../plan/terms.ts';

export interface Compared {
  /** As in the address. A shopper may get another variant. */
  readonly id: string;
  readonly name: string;
  readonly plan: Plan;
  /** Undefined without a shopper, or if they cannot buy the plan. */
  readonly offer: Offer | undefined;
  /** The same plan a year earlier. */
  readonly earlier: Plan | undefined;
}

export interface Cell {
  readonly text: string;
  readonly isLowest: boolean;
  /** What differs from a year earlier, such as `+$50 since 2025`. */
  readonly change: string | undefined;
  readonly notes: readonly string[];
  /** The price out of network, unless one row says it for all services. */
  readonly outside: string | undefined;
}

export interface Row {
  readonly name: string;
  readonly cells: readonly Cell[];
  readonly isSame: boolean;
}

export interface Comparison {
  readonly costs: readonly Row[];
  readonly mainCare: readonly Row[];
  readonly otherCare: readonly Row[];
  readonly network: readonly Row[];
  readonly about: readonly Row[];
}

/** What a cell says, before it is compared with its neighbors. */
interface Value {
  readonly text: string;
  /** An amount that can be compared with others; none for a share, or if the deductible comes first. */
  readonly amount?: number | undefined;
  /** The least that it may be otherwise. */
  readonly least?: number | undefined;
  readonly notes?: readonly string[];
  readonly outside?: string | undefined;
}

/** Returns undefined if it has nothing to say about a plan without an offer. */
type Read = (given: { readonly plan: Plan; readonly offer?: Offer | undefined }) => Value | undefined;

/** Returns what plans cost and what members pay for care, by group. */
export function listRows(plans: readonly Compared[]): Comparison {
  const toRow = (name: string, read: Read): Row => {
    const values = plans.map((each) => read(each) ?? { text: 'No quote' });
    const texts = values.map(({ text, notes = [], outside }) => [text, ...notes, outside].join('\n'));
    const isSame = plans.length > 1 && new Set(texts).size === 1;
    const lowest = Math.min(...values.map(({ amount, least }) => amount ?? least ?? -1));
    const cells = values.map(
      ({ text, amount, notes = [], outside }, index): Cell => ({
        text,
        notes,
        outside,
        isLowest: !isSame && amount === lowest,
        change: toChange({ text, amount }, plans[index]?.earlier, read),
      }),
    );
    return { name, cells, isSame };
  };
  const hasOffers = plans.some(({ offer }) => offer !== undefined);
  const listFigures = ({ plan, offer }: Parameters<Read>[0]): Figure[] => {
    if (!hasOffers) return listPlanFigures(plan);
    return offer === undefined ? [] : listOfferFigures(offer.item, findKind(plan).isDental);
  };
  const costs = [...new Set(plans.flatMap(listFigures).map(({ name }) => name))].map((name) =>
    toRow(name, (each) => listFigures(each).find((figure) => figure.name === name)),
  );
  const about = [
    toRow('Insurer', ({ plan }) => ({ text: nameIssuer(plan) ?? '–' })),
    toRow('Plan type', ({ plan }) => ({ text: plan.planType })),
    toRow('State', ({ plan }) => ({ text: plan.state ?? '–' })),
    ...(hasOffers
      ? [toRow('Features', ({ offer }) => offer && { text: listTraits(offer.item).join(', ') || '–' })]
      : []),
  ];
  // The same service has the same code in every plan, whatever its name.
  const keyOf = ({ code, name }: Service) => code ?? name;
  const outside = plans.map(({ plan }) => summarizeOutside(plan));
  const isUniform = outside.every((value) => value !== undefined);
  const all = plans.flatMap(({ plan }) => listServices(plan));
  const services = [...new Map(all.map((service) => [keyOf(service), service])).values()]
    .toSorted(byImportance)
    .map((service) => ({
      service,
      row: toRow(service.name, ({ plan }) => {
        const own = listServices(plan).find((each) => keyOf(each) === keyOf(service));
        return own === undefined ? { text: 'Not listed' } : toValue(own, isUniform);
      }),
    }));
  const network = isUniform
    ? [toRow('Out of network', ({ plan }) => summarizeOutside(plan) ?? { text: '–' })]
    : [];
  const pick = (isFirst: boolean) =>
    services.filter(({ service }) => isImportant(service) === isFirst).map(({ row }) => row);
  return { costs, mainCare: pick(true), otherCare: pick(false), network, about };
}

/** Returns the quote whose household is the shopper's as entered; those of earlier years have younger people. */
export function findNewestQuote(plans: readonly Compared[]): Quote | undefined {
  const quotes = plans.flatMap(({ offer }) => offer?.quote ?? []);
  return quotes.toSorted((a, b) => b.planYear - a.planYear)[0];
}

/** Returns what a reader must know about the amounts of single plans or years. */
export function listCaveats(plans: readonly Compared[]): string[] {
  const texts = plans.flatMap(({ name, offer }) => {
    if (offer === undefined) return [];
    const { subsidy, planYear } = offer.quote;
    const noCredit = subsidy === undefined || subsidy.credit ? [] : [`${planYear}: ${subsidy.detail}`];
    return [...noCredit, ...(offer.item.notes ?? []).map(({ text }) => `${name}: ${text}`)];
  });
  return [...new Set(texts)];
}

/** Says what all care outside the network costs; undefined if prices differ. */
function summarizeOutside(plan: Plan): Value | undefined {
  const covered = listServices(plan).filter((service) => service.covered);
  const given = covered.filter((service) => findOutside(service) !== undefined);
  const missing = covered.filter((service) => findOutside(service) === undefined);
  const [text = 'No prices given', ...others] = new Set(
    given.map((service) => toPrice(findOutside(service) ?? {})),
  );
  if (others.length > 0) return undefined;
  return { text, notes: given.length === 0 ? [] : missing.map(({ name }) => `${name}: no price given`) };
}

function toValue(service: Service, isUniform: boolean): Value {
  const { covered, copay, coinsurance, deductibleApplies = 'no' } = service;
  const outside = findOutside(service);
  return {
    text: toPrice(service),
    ...(covered && !coinsurance && { [deductibleApplies === 'no' ? 'amount' : 'least']: copay }),
    notes: listTerms(service),
    outside: outside === undefined || isUniform ? undefined : toPrice(outside),
  };
}

function toChange(now: Value, earlier: Plan | undefined, read: Read): string | undefined {
  if (earlier === undefined) return undefined;
  const before = read({ plan: earlier });
  if (before === undefined || before.text === now.text) return undefined;
  if (now.amount === undefined || before.amount === undefined) return `${earlier.planYear}: ${before.text}`;
  const more = Number((now.amount - before.amount).toFixed(2));
  return `${more > 0 ? '+' : '−'}${toMoney(Math.abs(more))} since ${earlier.planYear}`;
}
