import {
  byImportance,
  findOutside,
  isImportant,
  listServices,
  type Service,
} from '../../../../src/plan/care/benefits.ts';
import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import { nameIssuer } from '../../../../src/plan/id.ts';
import type { Plan, Quote, QuotedDrug } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { say, toList } from '../../messages/language.ts';
import type { Figure } from '../../ui/figures.tsx';
import { type TermName, toPlanTypeTerm, toPriceTerm } from '../../ui/glossary.tsx';
import { noteShortYear } from '../../ui/period.ts';
import { listTerms } from '../../ui/service-terms.ts';
import { describeCoverage, describeDrugList, listDrugTerms, nameOwnDrug } from '../drugs/words.ts';
import { listDataWarnings, listOfferNotes } from '../finder/notes.tsx';
import { listTraits } from '../finder/offer-card.tsx';
import type { QuotedPlan } from '../finder/quotes.ts';
import { listFigures } from '../plan/figures.ts';
import { type Compared, toShortName } from './compared.ts';

export interface Cell {
  readonly text: string;
  readonly term: TermName | undefined;
  readonly isLowest: boolean;
  /** What differs from a year earlier, such as `+$50 since 2025`. */
  readonly change: string | undefined;
  readonly notes: readonly string[];
  /** The price out of network, unless one row says it for all services. */
  readonly outside: string | undefined;
}

interface Row {
  /** The code of its service, if it has one. */
  readonly code?: string | undefined;
  readonly name: string;
  readonly term: TermName | undefined;
  readonly cells: readonly Cell[];
  readonly isSame: boolean;
}

export interface Comparison {
  readonly costs: readonly Row[];
  readonly drugs: readonly Row[];
  readonly mainCare: readonly Row[];
  readonly otherCare: readonly Row[];
  readonly network: readonly Row[];
  readonly about: readonly Row[];
}

/** What a cell says, before it is compared with its neighbors. */
interface Value {
  readonly text: string;
  readonly term?: TermName | undefined;
  /** An amount that can be compared with others; none for a share, or if the deductible comes first. */
  readonly amount?: number | undefined;
  /** A lower bound, if there is no such amount. */
  readonly least?: number | undefined;
  readonly notes?: readonly string[];
  readonly outside?: string | undefined;
}

/** Returns undefined if it has nothing to say about a plan without an offer. */
type Read = (source: { readonly plan: Plan; readonly offer?: QuotedPlan | undefined }) => Value | undefined;

/** Returns what plans cost and what members pay for care, by group. */
export function listRows(query: Query, plans: readonly Compared[]): Comparison {
  const toRow = (name: string, read: Read, term?: TermName): Row => {
    const values = plans.map((each) => read(each) ?? { text: t('No quote') });
    const texts = values.map(({ text, notes = [], outside }) => [text, ...notes, outside].join('\n'));
    const isSame = plans.length > 1 && new Set(texts).size === 1;
    const lowest = Math.min(...values.map(({ amount, least }) => amount ?? least ?? -1));
    const cells = values.map(
      ({ text, term, amount, notes = [], outside }, index): Cell => ({
        text,
        term,
        notes,
        outside,
        isLowest: !isSame && amount === lowest,
        change: toChange({ text, amount }, plans[index]?.earlier, read),
      }),
    );
    return { name, term, cells, isSame };
  };
  const hasOffers = plans.some(({ offer }) => offer !== undefined);
  const listOwn = ({ plan, offer }: Parameters<Read>[0]): Figure[] =>
    hasOffers && offer === undefined ? [] : listFigures(query, plan, offer);
  const terms = new Map(plans.flatMap(listOwn).map(({ name, term }) => [name, term]));
  const costs = [...terms].map(([name, term]) =>
    toRow(
      name,
      (each) => {
        const figure = listOwn(each).find((other) => other.name === name);
        // The row's heading already links to the glossary.
        return figure && { ...figure, term: undefined };
      },
      term,
    ),
  );
  const [taken = []] = plans
    .map(({ offer }) => offer?.item.drugs ?? [])
    .toSorted((a, b) => b.length - a.length);
  const drugs = taken.map((drug) => toRow(nameOwnDrug(drug, taken), ({ offer }) => toDrugValue(drug, offer)));
  if (drugs.length > 0)
    drugs.push(
      toRow(t('Drug list (formulary)'), ({ offer }) => offer && { text: describeDrugList(offer.item) }),
    );
  const about = [
    toRow(t('Insurer'), ({ plan }) => ({ text: nameIssuer(plan) ?? '–' })),
    toRow(t('Plan type'), ({ plan }) => ({ text: plan.planType, term: toPlanTypeTerm(plan.planType) })),
    toRow(t('State'), ({ plan }) => ({ text: plan.state ?? '–' })),
    ...(hasOffers
      ? [toRow(t('Features'), ({ offer }) => offer && { text: listTraits(offer.item).join(', ') || '–' })]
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
      row: toRow(say.benefit(service), ({ plan }) => {
        const own = listServices(plan).find((each) => keyOf(each) === keyOf(service));
        return own === undefined ? { text: t('Not listed') } : toValue(own, isUniform);
      }),
    }));
  const network = isUniform
    ? [toRow(t('Out of network'), ({ plan }) => summarizeOutside(plan) ?? { text: '–' })]
    : [];
  const pick = (isFirst: boolean) =>
    services
      .filter(({ service }) => isImportant(service) === isFirst)
      .map(({ service, row }) => ({ ...row, code: service.code }));
  return { costs, drugs, mainCare: pick(true), otherCare: pick(false), network, about };
}

/** Returns the quote for the household as entered. In quotes for earlier years, people are younger. */
export function findNewestQuote(plans: readonly Compared[]): Quote | undefined {
  const quotes = plans.flatMap(({ offer }) => offer?.quote ?? []);
  return quotes.toSorted((a, b) => b.planYear - a.planYear)[0];
}

/** Only the newest year counts, because earlier plans are there to be compared with it. */
export function listWarnings(plans: readonly Compared[]): string[] {
  const years = plans.flatMap(({ plan }) => plan.planYear ?? []);
  return listDataWarnings(years.length === 0 ? undefined : Math.max(...years), findNewestQuote(plans));
}

/** Returns what a reader must know about the amounts of single plans or years. */
export function listCaveats(plans: readonly Compared[]): string[] {
  const newestYear = findNewestQuote(plans)?.planYear;
  const texts = plans.flatMap(({ offer }) => {
    if (offer === undefined) return [];
    const { subsidy, planYear } = offer.quote;
    const source = planYear === newestYear ? undefined : say.source(offer.quote.source);
    const noCredit = subsidy === undefined || subsidy.credit ? [] : [`${planYear}: ${say.subsidy(subsidy)}`];
    return [...(source ? [`${planYear}: ${source}`] : []), ...noCredit];
  });
  const listOwn = ({ offer }: Compared) => (offer ? listOfferNotes(offer) : []);
  const notes = plans.flatMap(listOwn).map((text) => {
    const about = plans.filter((each) => listOwn(each).includes(text));
    const names =
      about.length > 1 && about.length === plans.length
        ? t('Each plan')
        : toList(about.map((each) => toShortName(each, plans)));
    return `${names}: ${text}`;
  });
  return [...new Set([...noteShortYear(findNewestQuote(plans)?.months), ...texts, ...notes])];
}

/** Says what all care outside the network costs; undefined if prices differ. */
function summarizeOutside(plan: Plan): Value | undefined {
  const covered = listServices(plan).filter((service) => service.covered);
  const stated = covered.filter((service) => findOutside(service) !== undefined);
  const missing = covered.filter((service) => findOutside(service) === undefined);
  const [text = t('No prices given'), ...others] = new Set(
    stated.map((service) => say.price(findOutside(service) ?? {})),
  );
  if (others.length > 0) return undefined;
  return {
    text,
    notes:
      stated.length === 0
        ? []
        : missing.map((each) => t('{name}: no price given', { name: say.benefit(each) })),
  };
}

/** In an earlier year, positions in the household differ if a child was not yet born. */
function toDrugValue({ rxcui, person }: QuotedDrug, offer: QuotedPlan | undefined): Value | undefined {
  const same = offer?.item.drugs?.filter((each) => each.rxcui === rxcui);
  const drug = same?.find((each) => each.person === person) ?? same?.[0];
  return (
    offer &&
    drug && { text: describeCoverage(drug, offer.item), amount: drug.cost, notes: listDrugTerms(drug) }
  );
}

function toValue(service: Service, isUniform: boolean): Value {
  const { covered, copay, coinsurance, deductibleApplies = 'no' } = service;
  const outside = findOutside(service);
  return {
    text: say.price(service),
    term: toPriceTerm(service),
    ...(covered && !coinsurance && { [deductibleApplies === 'no' ? 'amount' : 'least']: copay }),
    notes: listTerms(service),
    outside: outside === undefined || isUniform ? undefined : say.price(outside),
  };
}

function toChange(now: Value, earlier: Plan | undefined, read: Read): string | undefined {
  if (earlier === undefined) return undefined;
  const before = read({ plan: earlier });
  if (before === undefined || before.text === now.text) return undefined;
  if (now.amount === undefined || before.amount === undefined) return `${earlier.planYear}: ${before.text}`;
  const more = Number((now.amount - before.amount).toFixed(2));
  const amount = `${more > 0 ? '+' : '−'}${toMoney(Math.abs(more))}`;
  return t('{amount} since {year}', { amount, year: earlier.planYear ?? '' });
}
