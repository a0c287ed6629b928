/** A quote for a terminal. */

import { count } from '../../../src/lib/count.ts';
import { findNow, findToday } from '../../../src/lib/days.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { toPrintable } from '../../../src/lib/printable.ts';
import { toDollars, toMoney } from '../../../src/plan/care/cost-sharing.ts';
import type { Note, Quote, QuoteItem, QuoteRequest } from '../../../src/plan/types.ts';
import { isDrugNote, lacksSpecialtyDrug, toWholeWorstCase } from '../../rules/drugs/notes.ts';
import { findQuoteCalendar } from '../../rules/enrollment/quote-calendar.ts';
import { roundEstimate } from '../../rules/expected/notes.ts';
import type { PolicyQuote } from '../../rules/quote/policy.ts';
import { findSituation, type Situation } from '../../rules/quote/situation.ts';
import { describeSource, warnIfYearIsOver } from '../../rules/rating/source.ts';
import type { Conclusion } from '../../rules/renewal/conclusion.ts';
import type { OptionRule } from '../../rules/renewal/option.ts';
import { describeByIncome } from './by-income.ts';
import { describeDrugs } from './drugs.ts';
import { describePeople, describeSituation, describeStart, toPeriod } from './headline.ts';
import {
  concludeQuote,
  describeRenewal,
  describeSavings,
  describeSharedRenewal,
  titleSuccessor,
} from './renewal.ts';
import { toDollarsAndCents, toLevel, toTable, width } from './table.ts';

/** These notes can change what a household should do, so they stand above the plans. */
const isDecisive = ({ code }: Note): boolean =>
  [
    'landscape-differs',
    'plans-edited',
    'no-adults',
    'high-use',
    'under-income-floor',
    'pregnancy-choice',
    'unknown-offer',
    'separate-tribal-policy',
  ].includes(code);

const wrap = (texts: readonly (string | false | undefined)[], indent: string): string[] =>
  texts.flatMap((text) =>
    text
      ? Bun.wrapAnsi(toPrintable(text), width - indent.length, { hard: true })
          .split('\n')
          .map((line, at) => (at === 0 ? indent : ' '.repeat(indent.length)) + line)
      : [],
  );

interface View {
  /** Of other coverage that the household loses. */
  readonly lastCoveredDay?: string | undefined;
  /** Whether to show the plans to a household that probably needs none. */
  readonly showsFullPrice?: boolean | undefined;
}

export function describeQuote(
  request: QuoteRequest,
  quote: PolicyQuote,
  origin: string,
  now = findNow(),
  { lastCoveredDay, showsFullPrice }: View = {},
): string[] {
  const dates = { start: request.effectiveDate, coverageEnds: lastCoveredDay };
  const situation = findSituation(request, quote, findQuoteCalendar(findToday(now), request, quote, dates));
  const headline = describeSituation(situation, request, quote);
  const plans =
    situation.kind === 'program' && !showsFullPrice
      ? foldPlans(quote, origin, now)
      : describePlans(request, quote, { origin, now, situation, headline });
  return [...wrap(headline, ''), ...(headline.length > 0 ? [''] : []), ...plans];
}

function foldPlans(quote: Quote, origin: string, now: Date): string[] {
  const { countyName, planYear, total, renewal, assumptions, disclaimer } = quote;
  const hint = total === 0 ? '' : ` To see ${count(total, 'plan')} at full price, add --full-price.`;
  const notes = assumptions.filter(({ code }) =>
    ['main-county', 'no-adults', 'monthly-income', 'program-ends'].includes(code),
  );
  return [
    ...wrap(
      [
        renewal?.item &&
          'Your plan renews at full price unless you end it. Keep it until your new coverage starts.',
        `${countyName}, ${planYear}.${hint}`,
        `The plans are ${origin}.`,
        warnIfYearIsOver(planYear, now),
      ],
      '',
    ),
    '',
    ...describeByIncome(quote),
    ...wrap([...notes.map(({ text }) => text), disclaimer], '- '),
  ];
}

interface Context {
  readonly origin: string;
  readonly now: Date;
  readonly situation: Situation;
  /** Its notes are not repeated. */
  readonly headline: readonly string[];
}

function describePlans(
  request: QuoteRequest,
  quote: PolicyQuote,
  { origin, now, situation, headline }: Context,
): string[] {
  const period = toPeriod(quote);
  const {
    planYear,
    countyName,
    subsidy,
    renewal,
    items,
    picks = [],
    total,
    leftOutTotal,
    assumptions,
  } = quote;
  const noPlans = assumptions.find(({ code }) => code === 'no-plans');
  if (noPlans !== undefined)
    return wrap([noPlans.text, `The loaded plans are ${origin}.`, renewal?.detail], '');
  const shown =
    items.length === total ? '' : `, of which ${items.length} ${items.length === 1 ? 'is' : 'are'} shown`;
  const notes = assumptions.filter(({ text }) => !headline.includes(text));
  const conclusion = concludeQuote(request, quote);
  const above = [
    `${countyName}, ${planYear}: ${count(total, 'plan')}${shown}.`,
    `The plans are ${origin}.`,
    describeSource(quote.source),
    warnIfYearIsOver(planYear, now),
    ...describeStart(request, quote, situation),
    ...describePeople(request, quote, situation),
    subsidy?.detail,
    ...notes.filter(isDecisive).map(({ text }) => text),
    ...(quote.sharedRenewal
      ? describeSharedRenewal(request, { ...quote, renewal: quote.sharedRenewal })
      : describeRenewal(conclusion, quote, situation.calendar)),
  ];
  const hasExpectedCost = assumptions.some(({ code }) => code === 'expected-cost');
  const below = [
    items.length > 0 &&
      `Premiums are monthly, and "You pay" is after the tax credit. The worst case is ${period === 'a year' ? 'a year of those payments' : `those payments ${period}`} plus the out-of-pocket maximum${items.some((item) => item.uncoveredCost) ? ', and any named care or drug that the plan does not cover' : ''}.${hasExpectedCost ? ' The expected cost and the bad year include those payments, too.' : ''}`,
    !hasExpectedCost &&
      items.some(({ drugs, yearlyCost }) => drugs && yearlyCost === undefined) &&
      'A plan whose exact cost is unknown ranks by an estimate, with typical prices for the drugs. To count other care that people may need, add --sort expected.',
    leftOutTotal > 0 && `Plans left out because they cannot be priced: ${leftOutTotal}. --json names them.`,
    ...describePlanNotes([...[...(renewal?.alternatives ?? []), ...picks].map(({ item }) => item), ...items]),
    ...notes.filter((note) => !isDecisive(note)).map(({ text }) => text),
    quote.disclaimer,
  ];
  const table = toTable(items, hasExpectedCost).flatMap((row, at) => [
    row,
    ...wrap(describeDrugs(items[at - 1], hasExpectedCost, period), '    '),
  ]);
  return [
    ...wrap(above, ''),
    '',
    ...describeChoices(quote, conclusion, period),
    ...(picks.length > 0
      ? ['Plans to start with:', ...picks.flatMap((pick, at) => describePick(pick, at, period)), '']
      : []),
    ...(items.length > 0 ? [...table, ''] : []),
    ...describeByIncome(quote),
    ...wrap(below, '- '),
  ];
}

type Pick = NonNullable<Quote['picks']>[number];

const rules: Readonly<Record<Pick['lowest'][number] | OptionRule, string>> = {
  yearlyCost: 'lowest yearly cost',
  netPremium: 'lowest premium',
  worstCase: 'lowest worst case',
  worstCaseNearLowestCost: 'lowest worst case within $250 of the lowest expected cost',
  expectedYearlyCost: 'lowest expected cost',
  costOfAnotherInsurer: 'lowest expected cost from another insurer',
  costOfSameInsurer: 'lowest expected cost among the other plans of the same insurer',
  similar: 'lowest cost among similar plans',
  similarOfSameInsurer: 'lowest cost among similar plans of the same insurer',
  similarOfAnotherInsurer: 'lowest cost among similar plans of another insurer',
};

const nameRules = (names: readonly (keyof typeof rules)[]): string =>
  `The ${names.map((rule) => rules[rule]).join(', and the ')}.`;

function describePick({ lowest, isReducedSilver, item }: Pick, at: number, period: string): string[] {
  const reasons = [
    lowest.length > 0 && nameRules(lowest),
    isReducedSilver &&
      `Your income qualifies you for ${toLevel(item)}, which pays far more of your care. This is the best one.`,
  ];
  return describePlan(item, period, `${at + 1}. `, reasons);
}

function describeChoices(
  { renewal, sharedRenewal }: PolicyQuote,
  conclusion: Conclusion | undefined,
  period: string,
): string[] {
  const item = renewal?.item;
  const others = (conclusion?.options ?? []).flatMap((each, at) => {
    const reasons = [
      each === conclusion?.option && 'The best choice.',
      each.rules.length > 0 && nameRules(each.rules),
    ];
    const saving = sharedRenewal ? undefined : describeSavings(each, period);
    return describePlan(each.item, period, `${at + 1}. `, reasons, saving);
  });
  return [
    ...(item
      ? [
          ...(sharedRenewal ? ['Your current plan:'] : titleSuccessor(conclusion)),
          ...describePlan(item, period, '   '),
          '',
        ]
      : []),
    ...(others.length > 0
      ? ['If you switch, check that your doctors are in the network:', ...others, '']
      : []),
  ];
}

function describePlan(
  item: QuoteItem,
  period: string,
  marker: string,
  reasons: readonly (string | false | undefined)[] = [],
  saving?: string,
): string[] {
  const { planName, objectId, issuer, planType, netPremium, deductible } = item;
  const expected = roundEstimate(item.expectedYearlyCost, item);
  const kind = [issuer, toLevel(item), planType].filter(Boolean).join(', ');
  const worstCase = toWholeWorstCase(item);
  const totals = [
    expected !== undefined && `about ${toDollars(expected)} ${period} with care`,
    worstCase !== undefined && `at most ${toDollars(worstCase)}`,
  ];
  const facts = [
    `${toDollarsAndCents(netPremium)} a month`,
    deductible !== undefined && `${toMoney(deductible)} deductible`,
    ...(lacksSpecialtyDrug(item) ? ['but a specialty drug of yours is not covered'] : totals),
  ];
  return [
    ...wrap([`${planName ?? objectId} (${kind})`], marker),
    ...wrap([...reasons, `${facts.filter(Boolean).join(', ')}.`, saving], '   '),
  ];
}

/** A note that more plans than this share gives only their number. */
const maxNamedPlans = 3;

function describePlanNotes(items: readonly QuoteItem[]): string[] {
  const notes = [...new Map(items.map((item) => [item.objectId, item])).values()].flatMap(
    ({ planName, objectId, notes = [] }) =>
      notes.filter((note) => !isDrugNote(note)).map(({ text }) => ({ name: planName ?? objectId, text })),
  );
  return [...groupBy(notes, ({ text }) => text)].map(
    ([text, plans]) =>
      `${plans.length > maxNamedPlans ? `Each of ${plans.length} plans` : plans.map(({ name }) => name).join('; ')}: ${text}`,
  );
}
