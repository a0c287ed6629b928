/** The first thing that a household should do, and the months that a quote is for, in words for a terminal. */

import { toLongDay, toMonthAndDay } from '../../src/lib/days.ts';
import { toMoney } from '../../src/plan/care/cost-sharing.ts';
import { nameMonths } from '../../src/plan/care/months.ts';
import { type CoverageStart, hasGapAhead } from '../../src/plan/enrollment/coverage-start.ts';
import { findOwnExchange } from '../../src/plan/enrollment/exchanges.ts';
import { fromCents, toCents } from '../../src/plan/money.ts';
import { type AffordableOffer, looksMonthly, type Situation } from '../../src/plan/quote/situation.ts';
import { isSubsidized } from '../../src/plan/subsidy/applicants.ts';
import { programNames } from '../../src/plan/subsidy/program-names.ts';
import type { Quote, QuoteRequest } from '../../src/plan/types.ts';

type Case<Kind> = Extract<Situation, { kind: Kind }>;

const toDayName = (day: string): string => toMonthAndDay(new Date(day), 'en');
const joinWith = (type: 'conjunction' | 'disjunction', words: readonly string[]): string =>
  new Intl.ListFormat('en', { type }).format(words);

/** Returns paragraphs. There are none if the plans come first. */
export function describeSituation(
  situation: Situation,
  request: QuoteRequest,
  quote: Quote,
  today: string,
): string[] {
  const question = quote.subsidy !== undefined && looksMonthly(request) ? [askAboutIncome(request)] : [];
  const hsa = quote.assumptions.filter(({ code }) => code === 'hsa-deposit').map(({ text }) => text);
  switch (situation.kind) {
    case 'program':
      return [...question, ...describePrograms(situation, quote)];
    case 'losing-coverage': {
      const { offer, incomeNote } = situation;
      const credit = offer ? describeOffer(offer, quote) : incomeNote ? [incomeNote.text] : [];
      return [...question, describeDeadline(situation, today), ...credit, ...hsa, cobra];
    }
    case 'job-offer':
      return [...question, ...describeOffer(situation.offer, quote), ...hsa];
    case 'near-limit':
      return [...question, situation.incomeNote.text, ...hsa];
    case 'picks':
      return [...question, ...hsa];
  }
}

const askAboutIncome = ({ income = 0 }: QuoteRequest): string =>
  `Is ${toMoney(income)} your income for a whole year? If it is for one month, quote again with an income of ${toMoney(fromCents(12 * toCents(income)))}. What follows assumes a whole year.`;

function describePrograms(
  { programs, isOpenAllYear }: Case<'program'>,
  { state, planYear }: Quote,
): string[] {
  const names = joinWith('disjunction', [
    ...new Set(programs.flatMap((each) => programNames[each].split(' or '))),
  ]);
  const hasMedicaid = programs.some((each) => each.startsWith('medicaid'));
  const url = findOwnExchange(state, planYear)?.url ?? 'https://www.healthcare.gov/';
  const facts = [
    `You probably qualify for ${names}.`,
    hasMedicaid && `${isOpenAllYear ? 'It' : 'Medicaid'} is free or nearly free, and open all year.`,
    programs.some((each) => each !== 'medicare') && `Apply at ${url}`,
  ];
  return [
    facts.filter(Boolean).join(' '),
    ...(programs.includes('medicare') ? ['Sign up for Medicare at https://www.ssa.gov/medicare'] : []),
    ...(hasMedicaid
      ? [
          'Not eligible? Add +denied to the --age of whoever was turned down. If that was under the work requirement, add +no-credit instead.',
        ]
      : []),
  ];
}

function describeDeadline({ start, deadline, loss }: Case<'losing-coverage'>, today: string): string {
  const { lastCoveredDay, firstDayToEnroll, lastDayToEnroll } = loss;
  const facts = [
    `Enroll by ${toDayName(deadline)} for coverage from ${toDayName(start.earliest)}.`,
    today < firstDayToEnroll && `Losing your coverage lets you enroll from ${toDayName(firstDayToEnroll)}.`,
    hasGapAhead(start, today) &&
      `Plans start on the first of a month, so you may be uninsured after ${toDayName(lastCoveredDay)}.`,
    deadline < lastDayToEnroll &&
      `You can still enroll until ${toLongDay(lastDayToEnroll)}, but coverage then starts later.`,
  ];
  return facts.filter(Boolean).join(' ');
}

const cobra =
  'If you are offered COBRA, compare its premium, count the deductible that you have already met, and know that dropping it later gives no right to enroll.';

function describeOffer({ people, isEveryone, note }: AffordableOffer, quote: Quote): string[] {
  if (isEveryone && quote.people.every(({ isQuoted, program }) => isQuoted || program === 'none'))
    return [
      "You get no tax credit, because the job's plan counts as affordable. Compare it with the full prices below.",
      note.text,
    ];
  const who = joinWith(
    'conjunction',
    people.map((at) => `person ${at + 1}`),
  );
  const rest = isEveryone
    ? ''
    : " The premiums below include them. If they take the job's plan, add +covered to their --age.";
  return [
    `There is no tax credit for ${who}, because the job's plan counts as affordable for them.${rest}`,
    note.text,
  ];
}

/** Returns what a total is for: `a year`, `from July to December`, or `in December`. */
export function toPeriod({ months = 12 }: Pick<Quote, 'months'>): string {
  if (months === 12) return 'a year';
  return `${months === 1 ? 'in' : 'from'} ${nameMonths(months)}`;
}

/** Says what a later start changes, and what it takes. It does not decide who has a life event. */
export function describeStart(request: QuoteRequest, quote: Quote, start: CoverageStart): string[] {
  const { months = 12 } = quote;
  const lines = [
    months < 12 &&
      `Totals are for coverage ${toPeriod(quote)}. The whole deductible applies, and it starts over in January.`,
    start.loss?.isOver &&
      `The 60 days to enroll after losing your coverage ended on ${toLongDay(start.loss.lastDayToEnroll)}. After Medicaid or CHIP, you may have 90.`,
    needsLifeEvent(request, start) &&
      'This start takes a life event, which gives you 60 days to enroll: losing other coverage, moving, marrying, or having or adopting a child. The Marketplace decides who qualifies.',
  ];
  return lines.filter((line) => typeof line === 'string');
}

function needsLifeEvent(request: QuoteRequest, { reason, earliest }: CoverageStart): boolean {
  const day = request.effectiveDate;
  if (day === undefined || !isSubsidized(request) || reason === 'losing-coverage') return false;
  if (day.slice(5) > '02-01') return true;
  return reason === 'life-event'
    ? day.slice(0, 4) <= earliest.slice(0, 4)
    : reason === 'open-enrollment' && day < earliest;
}
