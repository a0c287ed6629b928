/** Checks markets against CMS's landscape files, which list plans and prices by county, and reports the results. */

import type { MarketName } from '../../../files/plans/declarations.ts';
import type { Difference, Finding } from '../../../files/plans/layout.ts';
import { count } from '../../../src/lib/count.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { findHiosIssuerId } from '../../../src/plan/id.ts';
import { type DifferingPlan, listsMarket, MarketComparison } from './compare-market.ts';
import type { Landscape } from './landscape.ts';
import type { QuotedPlans } from './quoted-plans.ts';

export interface Candidate {
  readonly name: MarketName;
  readonly quoted: QuotedPlans;
}

const maxInsurers = 20;
const maxPlans = 5;
/** How many further plans are listed by ID only. */
const maxIds = 30;

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

export function checkMarkets(
  markets: readonly Candidate[],
  landscapes: readonly Landscape[],
  isExtract: boolean,
): { readonly comparisons: MarketComparison[]; readonly findings: (Finding | Difference)[] } {
  const compare = ({ name, quoted }: Candidate, files: readonly Landscape[]) =>
    new MarketComparison(name, quoted, files, isExtract);
  const matched = new Map<Candidate, Landscape[]>();
  const findings: Finding[] = [];
  for (const landscape of landscapes) {
    if (landscape.hasOnlyAreas) {
      const text = `${landscape.name} has no amounts and only one plan for each county, so nothing is checked against it.`;
      findings.push({ kind: 'note', text });
      continue;
    }
    const unmatched: string[] = [];
    for (const [state, years] of groupBy(markets, ({ name }) => name.state)) {
      const possible = years.filter(({ name, quoted }) => listsMarket(landscape, name, quoted));
      if (possible.length === 0 && landscape.states.has(state)) unmatched.push(state);
      for (const market of chooseYears(possible, landscape, (each) => compare(each, [landscape])))
        getOrAdd(matched, market, () => []).push(landscape);
    }
    if (unmatched.length === 0) continue;
    const text = `${landscape.name} lists none of the individual medical plans of ${unmatched.join(', ')}, so they are not checked against it. Is it for another plan year, or for dental or small-group plans?`;
    findings.push({ kind: 'note', text });
  }
  const comparisons = [...matched].map(([market, files]) => compare(market, files));
  return { comparisons, findings: [...findings, ...summarize(comparisons), ...listDifferences(comparisons)] };
}

/** A file without a plan year is compared with the year that it matches best, or the latest in a tie. */
function chooseYears(
  years: readonly Candidate[],
  { states }: Landscape,
  compare: (market: Candidate) => MarketComparison,
): readonly Candidate[] {
  const [first] = states.get(years[0]?.name.state ?? '')?.values() ?? [];
  if (years.length < 2 || first?.offers[0]?.planYear !== undefined) return years;
  return years
    .map((market) => ({ market, fit: sum(Object.values(compare(market).agreeing)) }))
    .sort((a, b) => b.fit - a.fit || b.market.name.planYear - a.market.name.planYear)
    .slice(0, 1)
    .map(({ market }) => market);
}

const nameMarket = ({ market }: MarketComparison): string => `${market.state} ${market.planYear}`;

function* summarize(comparisons: readonly MarketComparison[]): Generator<Finding> {
  if (comparisons.length === 0) return;
  const [listings = 0, premiums = 0, shares = 0, limits = 0] = (
    ['listing', 'premium', 'share', 'limit'] as const
  ).map((kind) => sum(comparisons.map(({ agreeing }) => agreeing[kind])));
  const kinds = new Intl.ListFormat('en-US').format([
    count(listings, 'plan listing'),
    count(premiums, 'premium'),
    ...(shares > 0 ? [count(shares, 'EHB share')] : []),
    count(limits, 'deductible or maximum', 'deductibles and maximums'),
  ]);
  const differing = sum(comparisons.flatMap((each) => Object.values(each.differing)));
  const plans = count(sum(comparisons.map(({ plans }) => plans.size)), 'plan');
  const counties = count(
    sum(comparisons.map((each) => each.listCounties('differs').length)),
    'county',
    'counties',
  );
  const others =
    differing === 0
      ? 'None differs.'
      : `${count(differing, 'value differs', 'values differ')}, for ${plans} in ${counties}. Quotes there get a note.`;
  const agreeing = count(listings + premiums + shares + limits, 'value agrees', 'values agree');
  yield { kind: 'note', text: `Landscape check: ${agreeing} (${kinds}). ${others}` };
  const unlike = comparisons.filter(({ agreeing, differing }) => differing.premium > 10 * agreeing.premium);
  if (unlike.length === 0) return;
  const text = `Hardly any premium of ${unlike.map(nameMarket).join(', ')} agrees. Is the landscape file of the same plan year?`;
  yield { kind: 'note', text };
}

function listDifferences(comparisons: readonly MarketComparison[]): Difference[] {
  const insurers = comparisons.flatMap((comparison) => {
    const plans = [...comparison.plans.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
    return [...groupBy(plans, ({ id, issuer }) => findHiosIssuerId(id) ?? issuer ?? '')].map(
      ([key, own]) => ({ name: `${nameInsurer(key, own)}, ${nameMarket(comparison)}`, own }),
    );
  });
  const differences = insurers.slice(0, maxInsurers).map(({ name, own }): Difference => {
    const details = own.slice(0, maxPlans).map(describePlan);
    const others = own.slice(maxPlans).map(({ id }) => id);
    if (others.length > 0) details.push(`${count(others.length, 'more plan')}: ${listSome(others, ', ')}.`);
    const text = `${name}: ${count(own.length, 'plan differs', 'plans differ')} from the landscape file.`;
    return { kind: 'difference', text, details };
  });
  const others = insurers.slice(maxInsurers).map(({ name }) => name);
  if (others.length === 0) return differences;
  const text = `Plans of ${count(others.length, 'more insurer')} differ. Import fewer states to see how.`;
  return [...differences, { kind: 'difference', text, details: [`${listSome(others, '; ')}.`] }];
}

const listSome = (texts: readonly string[], separator: string): string =>
  [...texts.slice(0, maxIds), ...(texts.length > maxIds ? ['…'] : [])].join(separator);

function nameInsurer(key: string, plans: readonly DifferingPlan[]): string {
  const name = plans.find(({ issuer }) => issuer !== undefined)?.issuer;
  if (name === undefined) return key === '' ? 'Unknown insurer' : `Insurer ${key}`;
  return name.includes(key) ? name : `${name} (${key})`;
}

function describePlan({ id, name, examples, values, counties }: DifferingPlan): string {
  const label = name === undefined ? id : `${name} (${id})`;
  const total =
    values > examples.size
      ? ` In all, ${count(values, 'value')} in ${count(counties.size, 'county', 'counties')}.`
      : '';
  return `${label}: ${[...examples.values()].join('; ')}.${total}`;
}
