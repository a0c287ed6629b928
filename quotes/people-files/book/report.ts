/** A book's renewals in words, and as the sheets of a workbook. */

import { type ItemColumn, type Sheet, toAboutSheet, toSheet } from '../../../files/sheets/sheet.ts';
import { count } from '../../../src/lib/count.ts';
import { findNow } from '../../../src/lib/days.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { splitVariant, toShownId, variantLabels } from '../../../src/plan/id.ts';
import { fromCents, toCents } from '../../../src/plan/money.ts';
import { nameMonths } from '../../rules/care/months.ts';
import {
  describeSource,
  mergeSources,
  noteDifferences,
  warnIfYearIsOver,
} from '../../rules/rating/source.ts';
import { isCreditEligible } from '../../rules/subsidy/applicants.ts';
import { describeLeftOut, listReadings } from '../census/review.ts';
import { findHiosId } from '../census/values.ts';
import {
  describeClient,
  findCallDeadline,
  findCallStart,
  findGroup,
  groups,
  listAllGroups,
  listDoubts,
} from './groups.ts';
import { findActivePolicy, findIncrease, findNewPremium, type Renewals, type Renewed } from './renew-book.ts';

/** Such as `Silver 94 to Silver 87`; undefined if the variant stays. */
function describeVariantChange({ quote }: Renewed): string | undefined {
  const [before, now] = [quote?.renewal?.previous.objectId, quote?.renewal?.objectId].map(
    (objectId = '') => splitVariant(toShownId(objectId)).variant,
  );
  return before && now && before !== now ? `${variantLabels[before]} to ${variantLabels[now]}` : undefined;
}

/** Returns the monthly credit of a client who had one, and gets none. An unknown credit is not a lost one. */
const findLostCredit = ({ conclusion }: Renewed): number | undefined => conclusion?.lostCredit?.amount;

/** What the cheapest plan of the metal level would save each month, against the successor. */
function findSaving({ quote }: Renewed): number | undefined {
  const [renewed, cheapest] = [quote?.renewal?.netPremium, findCheapest(quote)?.netPremium];
  if (renewed === undefined || cheapest === undefined) return undefined;
  return fromCents(Math.max(0, toCents(renewed) - toCents(cheapest)));
}

/** Without a known credit, its premium after the credit is unknown, although the quote shows the full price. */
function findCheapest(quote: Renewed['quote']) {
  const [plan] = quote?.items ?? [];
  const isKnown = quote?.subsidy === undefined || quote.subsidy.credit !== undefined;
  return plan && { ...plan, netPremium: isKnown ? plan.netPremium : undefined };
}

/** These hold for every client, or have a column of their own. */
const generalNotes = [
  'year-younger',
  'credit-eligibility',
  'fictional',
  'main-county',
  'catastrophic-exemption',
  'other-program',
  'no-income',
  'expected-cost',
  'rough-estimate',
];

/** These name an immigration status as a possible reason, so no client's row or proposal has them. */
export const revealingNotes = ['not-credit-eligible', 'credit-capped'];

/** Returns what the broker must know about one client's figures. */
export function listRemarks(row: Renewed): string[] {
  const { quote, request, problems } = row;
  if (quote === undefined) return [...problems];
  const { renewal, assumptions, people } = quote;
  const { income, people: asked = [] } = request ?? {};
  const elsewhere = asked.filter(({ needsCoverage = true }, at) => needsCoverage && !people[at]?.isQuoted);
  const withoutCredit = asked.filter((person) => !isCreditEligible(person));
  return [
    ...listDoubts(row),
    ...(renewal === undefined || renewal.status === 'same-plan' ? [] : [renewal.detail]),
    ...(income === undefined ? ['The file has no income, so these are full prices.'] : []),
    ...(elsewhere.length > 0
      ? [
          `Not in the premium, because a public program probably covers them: age ${elsewhere.map(({ age }) => age).join(', ')}.`,
        ]
      : []),
    ...(withoutCredit.length > 0
      ? [
          `In the premium, but without a tax credit: age ${withoutCredit.map(({ age }) => age).join(', ')}. Anyone who can't enroll through the Marketplace can buy from the insurer at full price.`,
        ]
      : []),
    ...[...(renewal?.notes ?? []), ...assumptions]
      .filter(({ code }) => !generalNotes.includes(code) && !revealingNotes.includes(code))
      .map(({ text }) => text),
  ];
}

export const listProblems = ({ rows }: Renewals): string[] => rows.flatMap(({ problems }) => problems);

/** Such as `212 clients: 180 pay more, 3 lose their tax credit.` */
export function describeRenewals({ rows, book }: Renewals): string {
  const countRows = (test: (row: Renewed) => unknown) => rows.filter(test).length;
  const parts = [
    [countRows(({ enrolled }) => enrolled), 'enrolled'],
    [countRows(({ autoRenewed }) => autoRenewed), 'renewed automatically'],
    [countRows(({ client }) => client.newPolicy?.isUnpaid), 'with an unpaid premium'],
    [countRows(({ canceled }) => canceled), 'with a canceled policy'],
    [countRows((row) => (findIncrease(row) ?? 0) > 0), 'with a higher premium'],
    [countRows(findLostCredit), 'with a lost tax credit'],
    [countRows(({ quote }) => quote?.renewal?.hasInsurerLeft), 'whose insurer leaves'],
    [countRows(describeVariantChange), 'with a changed variant'],
    [countRows((row) => row.conclusion && findIncrease(row) === undefined), 'with an unknown change'],
    [countRows(({ request }) => request && request.income === undefined), 'without an income'],
    [countRows(({ quote, enrolled }) => !quote && !enrolled), 'with errors'],
  ] as const;
  const found = parts
    .filter(([number]) => number > 0)
    .map(([number, what]) => `${number.toLocaleString('en-US')} ${what}`);
  const clients = count(rows.length, 'client');
  const left = book.leftOut.length > 0 ? ` Left out: ${book.leftOut.length}.` : '';
  return `${clients}${found.length > 0 ? `: ${found.join(', ')}` : ''}.${left}`;
}

const listQuotes = (rows: readonly Renewed[]) => rows.flatMap(({ quote }) => quote ?? []);

/** Returns what must be read before the figures. */
export function listWarnings({ book, rows }: Renewals): string[] {
  const sources = new Map(listQuotes(rows).map(({ countyName, source }) => [countyName, source]));
  const differences = noteDifferences(sources).map(({ text }) => text);
  const lacksYear =
    sources.size > 0 &&
    listQuotes(rows).every(({ assumptions }) => assumptions.some(({ code }) => code === 'no-plans'));
  const missing = lacksYear ? `No ${book.planYear} plans are loaded for these clients yet.` : [];
  return [warnIfYearIsOver(book.planYear, findNow()) ?? [], missing, differences].flat();
}

/** Names the states only if their plans differ in source. */
function listSources(rows: readonly Renewed[]): string[] {
  const states = [...groupBy(listQuotes(rows), ({ state }) => state)].map(([state, quotes]) => ({
    state,
    text: describeSource(mergeSources(quotes.map(({ source }) => source))),
  }));
  const byText = groupBy(states, ({ text }) => text);
  return [...byText].flatMap(([text, alike]) => {
    const names = alike.map(({ state }) => state).sort();
    return text === undefined ? [] : byText.size === 1 ? text : `${names.join(', ')}: ${text}`;
  });
}

/** Returns what holds for the whole book, besides the warnings. */
export function listNotes({ book, rows }: Renewals): string[] {
  const { planYear } = book;
  const shared = rows.flatMap(({ quote }) => [
    ...(quote?.assumptions ?? [])
      .filter(({ code }) => ['fictional', 'credit-eligibility', 'expected-cost'].includes(code))
      .map(({ text }) => text),
    quote?.disclaimer ?? '',
  ]);
  return [
    ...listSources(rows),
    `Premiums are monthly, after the tax credit. Ages are those on January 1, ${planYear}.`,
    ...noteMonths(rows),
    `Amounts for ${planYear - 1} assume that everyone was a year younger, with the same income unless the file has the previous one.`,
    ...(rows.some(({ quote }) => quote?.assumptions.some(({ code }) => code === 'main-county'))
      ? ['Each ZIP code without a county is taken to be in its main county. In another, premiums may differ.']
      : []),
    ...(rows.some(({ quote }) => quote?.renewal?.notes.some(({ code }) => code === 'rough-estimate'))
      ? [
          'Some plans state no price for most care, so their expected costs and the savings against them are rough.',
        ]
      : []),
    ...noteUnknownRenewals(rows),
    ...book.notes,
    ...new Set(shared.filter(Boolean)),
  ];
}

function noteUnknownRenewals(rows: readonly Renewed[]): string[] {
  const { length } = rows.filter(
    ({ enrolled, client }) => enrolled && enrolled.isAutomatic === undefined && client.planId === '',
  );
  if (length === 0) return [];
  return [
    `${count(length, 'enrolled client has', 'enrolled clients have')} no earlier policy in the file, and may only have been renewed automatically. Export both years to find out.`,
  ];
}

function noteMonths(rows: readonly Renewed[]): string[] {
  const counts = [...new Set(rows.flatMap(({ quote }) => (quote ? (quote.months ?? 12) : [])))].sort(
    (a, b) => a - b,
  );
  if (counts.every((months) => months === 12)) return [];
  return [
    `Yearly costs and savings count the months that a switch can still change: ${counts.map(nameMonths).join(' or ')}.`,
  ];
}

const adviceColumn: ItemColumn<Renewed> = {
  title: 'What to tell them',
  value: (row) => Object.values(describeClient(row)).join(' ').trim(),
};

const groupColumn: ItemColumn<Renewed> = { title: 'Group', value: (row) => groups[findGroup(row)].title };

const money = (title: string, value: (row: Renewed) => number | undefined) =>
  ({ title, format: 'money', value }) as const;

const toId = (objectId: string | undefined) => objectId && toShownId(objectId);

const listWorkColumns = (planYear: number): ItemColumn<Renewed>[] => [
  groupColumn,
  { title: 'Client', value: ({ client }) => client.name || `Row ${client.row}` },
  { title: 'Phone', value: ({ client }) => client.phone || undefined },
  adviceColumn,
  money('Monthly now', ({ conclusion }) => conclusion?.before),
  money(`In ${planYear}`, ({ conclusion, client, canceled }) =>
    canceled ? undefined : (client.newPolicy?.netPremium ?? conclusion?.now),
  ),
  { title: 'Alternative', value: ({ conclusion }) => conclusion?.option?.item.planName },
  { title: 'Alternative ID', value: ({ conclusion }) => toId(conclusion?.option?.item.objectId) },
  money('Its premium', ({ conclusion }) => conclusion?.option?.premium),
  money('Monthly saving', ({ conclusion }) => conclusion?.option?.monthlySaving),
  money('Expected yearly saving', ({ conclusion }) => conclusion?.option?.yearlySaving),
  { title: 'Deadline', value: findCallDeadline },
  { title: 'For coverage from', value: findCallStart },
];

function listColumns(planYear: number): ItemColumn<Renewed>[] {
  const toShare = (row: Renewed) => {
    const [increase, before] = [findIncrease(row), row.quote?.renewal?.previous.netPremium];
    return increase === undefined || !before ? undefined : Math.round((10_000 * increase) / before) / 10_000;
  };
  return [
    { title: 'Client', value: ({ client }) => client.name || undefined },
    money(`${planYear - 1} net premium`, ({ quote }) => quote?.renewal?.previous.netPremium),
    money(`${planYear} net premium`, findNewPremium),
    money('Increase', findIncrease),
    { title: 'Increase, %', format: 'percent', value: toShare },
    { title: 'Current plan', value: ({ quote }) => quote?.renewal?.previous.planName },
    {
      title: 'Current plan ID',
      value: ({ quote, client }) => toId(quote?.renewal?.previous.objectId ?? client.planId),
    },
    { title: 'Successor', value: ({ quote }) => quote?.renewal?.planName },
    { title: 'Successor ID', value: ({ quote }) => toId(quote?.renewal?.objectId) },
    { title: 'Changed variant', value: describeVariantChange },
    money('Lost credit', findLostCredit),
    { title: 'Cheapest plan of the same metal level', value: ({ quote }) => findCheapest(quote)?.planName },
    { title: 'Cheapest plan ID', value: ({ quote }) => toId(findCheapest(quote)?.objectId) },
    money('Cheapest net premium', ({ quote }) => findCheapest(quote)?.netPremium),
    money('Saving', findSaving),
    money(`${planYear - 1} credit`, ({ quote }) => quote?.renewal?.previous.credit),
    money(`${planYear} credit`, ({ quote }) => quote?.renewal?.credit),
    { title: 'County', value: ({ quote }) => quote?.countyName },
    { title: 'Ages', value: ({ client }) => client.household?.people.map(({ age }) => age).join(', ') },
    money('Yearly income', ({ client }) => client.household?.income),
    { title: 'Row', value: ({ client }) => client.row },
    { title: 'Remarks', value: (row) => listRemarks(row).join(' ') || undefined },
    { title: 'Your notes', value: ({ client }) => client.notes || undefined },
    groupColumn,
    adviceColumn,
    { title: 'Enrolled in', value: (row) => findActivePolicy(row)?.planName },
    { title: 'Enrolled plan ID', value: (row) => findHiosId(findActivePolicy(row)?.planId ?? '') },
  ];
}

export function toRenewalSheets(renewals: Renewals): Sheet[] {
  const { book, rows } = renewals;
  const problems = listProblems(renewals);
  return [
    toSheet('Renewals', listColumns(book.planYear), rows),
    toSheet(
      'Work list',
      listWorkColumns(book.planYear),
      listAllGroups(rows).flatMap((group) => group.rows),
    ),
    ...(problems.length > 0 ? [toSheet('Problems', [{ title: 'Problem', value: String }], problems)] : []),
    toAboutSheet([
      ['Clients', `${book.file}: ${describeRenewals(renewals)}`],
      ...[...listWarnings(renewals), ...listNotes(renewals)].map((note) => ['Note', note] as const),
      ...book.leftOut.map((each) => ['Left out', describeLeftOut(each)] as const),
      ...listReadings(book.review),
    ]),
  ];
}
