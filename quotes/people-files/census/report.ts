/** A group quote with the names of its census, as the sheets of a workbook. */

import { type ItemColumn, type Sheet, toAboutSheet, toSheet } from '../../../files/sheets/sheet.ts';
import { count } from '../../../src/lib/count.ts';
import { findNow } from '../../../src/lib/days.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { toMoney } from '../../../src/plan/care/cost-sharing.ts';
import { toShownId } from '../../../src/plan/id.ts';
import type { GroupQuote, GroupQuoteItem } from '../../../src/plan/types.ts';
import { findMedicareStatus } from '../../rules/group/ichra.ts';
import { describeSource, warnIfYearIsOver } from '../../rules/rating/source.ts';
import type { Census, CensusEmployee } from './read-census.ts';
import { describeLeftOut, listReadings } from './review.ts';
import { listQuoted, type Terms } from './terms.ts';

export interface Report {
  readonly census: Census;
  readonly terms: Terms;
  /** The answer to `toGroupRequest(census, terms)`. */
  readonly quote: GroupQuote;
}

/** An employee, with the API's answer unless they were left out. */
export type Line = CensusEmployee & { readonly result: GroupQuote['employees'][number] | undefined };

export function listLines({ census, quote }: Report): Line[] {
  const results = new Map(listQuoted(census).map((each, at) => [each, quote.employees[at]]));
  return census.employees.map((each) => ({ ...each, result: results.get(each) }));
}

/** Returns the employees who should be in the quote, but could not be. */
export const listMissing = (report: Report): Line[] =>
  listLines(report).filter(({ leftOut, result }) => leftOut === 'Unreadable' || result?.error);

/** Returns every problem that makes the result incomplete. */
export function listProblems(report: Report): string[] {
  const { file, problems } = report.census;
  const failed = listLines(report).flatMap(({ row, result }) =>
    result?.error === undefined ? [] : `${file} row ${row}: ${result.error.text}`,
  );
  return [...problems, ...failed];
}

/** Such as `12 employees and 9 dependents. Left out: 1 waived.` */
export function describeCensus(report: Report, leftOutLabel = 'Left out'): string {
  const lines = listLines(report);
  const quoted = lines.filter(({ result }) => result !== undefined && result.error === undefined);
  const dependents = quoted.flatMap(({ facts }) => facts?.people?.slice(1) ?? []).length;
  const reasons = lines.flatMap(({ leftOut, result }) =>
    leftOut === 'Unreadable' || result?.error ? 'with errors' : (leftOut?.toLowerCase() ?? []),
  );
  const left = [...groupBy(reasons, (reason) => reason)].map(([reason, all]) => `${all.length} ${reason}`);
  const people =
    count(quoted.length, 'employee') + (dependents > 0 ? ` and ${count(dependents, 'dependent')}` : '');
  return left.length === 0 ? `${people}.` : `${people}. ${leftOutLabel}: ${left.join(', ')}.`;
}

export function describeOffer({ terms, census }: Report): string {
  const { kind, allowance, contribution = {} } = terms;
  const hasOwn = census.employees.some(({ facts }) => facts?.allowance !== undefined);
  if (kind === 'ichra')
    return `An ICHRA of ${toMoney(allowance ?? 0)} a month${hasOwn ? ', unless an employee has another allowance' : ''}.`;
  const describe = ({ percent = 0, amount }: (typeof contribution)['employee'] = {}) =>
    amount === undefined ? `${percent}%` : `up to ${toMoney(amount)} a month`;
  return `The employer pays ${describe(contribution.employee)} for each employee and ${describe(contribution.dependents)} for their dependents.`;
}

export const toName = ({ name, id, row }: CensusEmployee): string => name || id || `Row ${row}`;

const medicareLabels = { eligible: 'Eligible for Medicare', 'turning-65': 'Turns 65 within a year' } as const;

function findMedicare({ facts }: CensusEmployee) {
  const age = facts?.people?.[0]?.age;
  return age === undefined ? undefined : findMedicareStatus(age);
}

export function labelMedicare(employee: CensusEmployee): string | undefined {
  const status = findMedicare(employee);
  return status && medicareLabels[status];
}

/** Each table marks all of them. */
const maxNamed = 12;

function nameSome(employees: readonly CensusEmployee[]): string {
  const more = employees.length - maxNamed;
  const names = [...employees.slice(0, maxNamed).map(toName), ...(more > 0 ? [`${more} more`] : [])];
  return names.some((name) => name.includes(','))
    ? names.join('; ')
    : new Intl.ListFormat('en-US').format(names);
}

/** Names the employees of an ICHRA who are old enough for Medicare, or soon will be; undefined if there are none. */
export function describeMedicare(report: Report): string | undefined {
  if (report.quote.kind !== 'ichra') return undefined;
  const lines = listLines(report);
  const groups = groupBy(lines, findMedicare);
  const [eligible = [], turning = []] = [groups.get('eligible'), groups.get('turning-65')];
  const others = lines.flatMap((line) =>
    findMedicare(line) === 'eligible' ? [] : (line.result?.minimumAllowance ?? []),
  );
  const minimum = Math.max(...others);
  const sentences = [
    eligible.length > 0 &&
      `${count(eligible.length, 'employee')} ${eligible.length === 1 ? 'is' : 'are'} eligible for Medicare by age. The allowance can pay Medicare premiums for ${nameSome(eligible)}.`,
    others.length > 0 &&
      minimum < (report.quote.minimumAllowance ?? 0) &&
      `Without them, the lowest affordable allowance would be ${toMoney(minimum)} a month.`,
    turning.length > 0 &&
      `${count(turning.length, 'employee')} ${turning.length === 1 ? 'reaches' : 'reach'} Medicare age within a year: ${nameSome(turning)}.`,
  ];
  return sentences.filter(Boolean).join(' ') || undefined;
}

const leftOutReasons = {
  'needs-zip-code': "it is sold in part of the county, so it needs the employer's ZIP code",
  'unknown-rate': 'a rate for these ages or this date is missing',
  'no-family-tier': 'it has no family tier for one of the families',
  'missing-variant': 'its standard variant is not stored',
  'not-for-everyone': 'it is not sold to one of the families',
} as const;

const warningCodes = ['fictional', 'no-plans', 'landscape-differs'];

/** Returns the warnings that go above the figures. */
export function listWarnings({ census, quote: { planYear, assumptions } }: Report): string[] {
  const notes = assumptions.filter(({ code }) => warningCodes.includes(code)).map(({ text }) => text);
  const dependents = census.cautions.length > 0 ? `Check these dependents. ${census.cautions.join(' ')}` : [];
  return [warnIfYearIsOver(planYear, findNow()) ?? [], notes, dependents].flat();
}

/** Returns where the figures come from and what they assume, for anyone who reads them. */
export function listQuoteNotes({ quote }: Report): string[] {
  const pay =
    "Pay stands in for household income where the census has none. Hourly pay counts for 130 hours a month, as in the IRS's rate-of-pay safe harbor.";
  // The API does not know of the rows that were never sent; `describeCensus` counts all.
  const notes = quote.assumptions
    .filter(({ code }) => code !== 'failed-rows' && !warningCodes.includes(code))
    .map(({ text }) => text);
  return [describeSource(quote.source) ?? [], notes, quote.kind === 'ichra' ? pay : []].flat();
}

/** Returns what the broker must know about the figures, besides the warnings. */
export function listNotes(report: Report): string[] {
  const { leftOut = [], leftOutTotal = 0, items = [], total = 0, disclaimer } = report.quote;
  const unlisted = leftOutTotal - leftOut.length + total - items.length;
  return [
    ...listQuoteNotes(report),
    ...leftOut.map(
      (plan) => `${plan.planName ?? plan.objectId} is left out: ${leftOutReasons[plan.reason]}.`,
    ),
    ...(unlisted > 0 ? [`${unlisted} more plans are not listed.`] : []),
    ...report.census.notes,
    disclaimer,
  ];
}

const tiers = ['Employee only', 'Employee + spouse', 'Employee + children', 'Family'];

export function describeTier({ facts }: CensusEmployee): string | undefined {
  const has = (wanted: string) => facts?.people?.some(({ relationship }) => relationship === wanted);
  return facts && tiers[(has('spouse') ? 1 : 0) + (has('dependent') ? 2 : 0)];
}

export const listAges = ({ facts }: CensusEmployee): string | undefined =>
  facts?.people?.map(({ age, usesTobacco }) => `${age}${usesTobacco ? ' (tobacco)' : ''}`).join(', ');

const toYesNo = (value: boolean | undefined) => (value === undefined ? undefined : value ? 'Yes' : 'No');

function money<Item>(title: string, value: (item: Item) => number | undefined): ItemColumn<Item> {
  return { title, format: 'money', value };
}

const whoColumns: readonly ItemColumn<CensusEmployee>[] = [
  { title: 'Census row', value: ({ row }) => row },
  { title: 'Employee ID', value: ({ id }) => id || undefined },
  { title: 'Name', value: ({ name }) => name || undefined },
];
const familyColumns: readonly ItemColumn<CensusEmployee>[] = [
  ...whoColumns,
  { title: 'Coverage', value: describeTier },
  { title: 'Ages', value: listAges },
];
const leftOutColumn: ItemColumn<Line> = {
  title: 'Left out',
  value: (line) => line.leftOut ?? line.result?.error?.text,
};

const costColumns: readonly ItemColumn<Pick<GroupQuoteItem, 'premium' | 'employerCost' | 'employeeCost'>>[] =
  [
    money('Monthly premium', ({ premium }) => premium),
    money('Employer pays', ({ employerCost }) => employerCost),
    money('Employee pays', ({ employeeCost }) => employeeCost),
  ];

const planColumns: readonly ItemColumn<GroupQuoteItem>[] = [
  { title: 'Plan', value: ({ planName }) => planName },
  { title: 'Plan ID', value: ({ objectId }) => toShownId(objectId) },
  { title: 'Insurer', value: ({ issuer }) => issuer },
  { title: 'Metal level', value: ({ metalLevel }) => metalLevel },
  { title: 'Plan type', value: ({ planType }) => planType },
  ...costColumns,
  money('Employer pays a year', ({ employerCost }) => Math.round(employerCost * 1_200) / 100),
  money('Deductible', ({ deductible }) => deductible),
  money('Family deductible', ({ familyDeductible }) => familyDeductible),
  money('Drug deductible', ({ drugDeductible }) => drugDeductible),
  money('Out-of-pocket maximum', ({ outOfPocketLimit }) => outOfPocketLimit),
  money('Family maximum', ({ familyOutOfPocketLimit }) => familyOutOfPocketLimit),
  { title: 'HSA-eligible', value: ({ isHsaEligible }) => toYesNo(isHsaEligible) },
  { title: 'SBC', value: ({ documents }) => documents?.['sbc'] },
];

const ichraColumns: readonly ItemColumn<Line>[] = [
  ...whoColumns,
  { title: 'Age', value: ({ facts }) => facts?.people?.[0]?.age },
  { title: 'ZIP code', value: ({ facts }) => facts?.zipCode },
  { title: 'County', value: ({ result }) => result?.countyName },
  money('Yearly income', ({ facts }) => facts?.income),
  money('Lowest silver premium', ({ result }) => result?.lowestSilver),
  money('Allowance', ({ result }) => result?.allowance),
  money('Employee pays', ({ result }) => result?.employeeCost),
  money('Affordable up to', ({ result }) => result?.affordableCost),
  { title: 'Affordable', value: ({ result }) => toYesNo(result?.isAffordable) },
  money('Minimum allowance', ({ result }) => result?.minimumAllowance),
  { title: 'Lowest silver plan', value: ({ result }) => result?.plan?.planName },
  { title: 'Plan ID', value: ({ result }) => result?.plan && toShownId(result.plan.objectId) },
  leftOutColumn,
  { title: 'Medicare', value: labelMedicare },
];

/** Returns each family's part of a plan's premium; none if the answer has no shares for this plan. */
export function listShares(census: Census, { shares = [] }: GroupQuoteItem) {
  const quoted = listQuoted(census);
  return shares.flatMap((share) => {
    const employee = quoted[share.employee];
    return employee === undefined ? [] : { ...employee, ...share };
  });
}

function toPlanSheets(report: Report): Sheet[] {
  const { items = [] } = report.quote;
  const shares = items.flatMap((plan) =>
    listShares(report.census, plan).map((share) => ({ ...share, plan })),
  );
  const shareColumns: ItemColumn<(typeof shares)[number]>[] = [
    { title: 'Plan', value: ({ plan }) => plan.planName },
    { title: 'Plan ID', value: ({ plan }) => toShownId(plan.objectId) },
    ...familyColumns,
    ...costColumns,
  ];
  return [
    toSheet('Plans', planColumns, items),
    toSheet('Cost by employee', shareColumns, shares),
    toSheet<Line>('Census', [...familyColumns, leftOutColumn], listLines(report)),
  ];
}

export function toReportSheets(report: Report): Sheet[] {
  const { census, terms, quote } = report;
  const problems = listProblems(report);
  const about = toAboutSheet([
    ['Census', `${census.file}: ${describeCensus(report)}`],
    ['Effective date', terms.effectiveDate],
    ['Offer', describeOffer(report)],
    ...[listWarnings(report), describeMedicare(report) ?? [], listNotes(report)]
      .flat()
      .map((note) => ['Note', note] as const),
    ...census.leftOut.map((each) => ['Left out', describeLeftOut(each)] as const),
    ...listReadings(census.review),
  ]);
  return [
    ...(quote.kind === 'ichra'
      ? [toSheet('Affordability', ichraColumns, listLines(report))]
      : toPlanSheets(report)),
    ...(problems.length > 0 ? [toSheet('Problems', [{ title: 'Problem', value: String }], problems)] : []),
    about,
  ];
}
