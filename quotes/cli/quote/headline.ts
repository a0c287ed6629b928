/** The first thing that a household should do, and the months that a quote is for, in words for a terminal. */

import { toDollars, toMoney } from '../../../src/plan/care/cost-sharing.ts';
import { fromCents, toCents } from '../../../src/plan/money.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { nameMonths } from '../../rules/care/months.ts';
import { describeCalendar } from '../../rules/enrollment/calendar-words.ts';
import { toYear } from '../../rules/enrollment/days.ts';
import { findOwnExchange } from '../../rules/enrollment/exchanges.ts';
import { findQuoteCalendar } from '../../rules/enrollment/quote-calendar.ts';
import { describeJobPlan } from '../../rules/quote/job-plan.ts';
import { findNote } from '../../rules/quote/policy.ts';
import { type AffordableOffer, looksMonthly, type Situation } from '../../rules/quote/situation.ts';
import { join } from '../../rules/sentences.ts';
import { isSubsidized } from '../../rules/subsidy/applicants.ts';
import { programNames } from '../../rules/subsidy/program-names.ts';
import { workIncome } from '../../rules/subsidy/work-requirement.ts';

const joinWith = (type: 'conjunction' | 'disjunction', words: readonly string[]): string =>
  new Intl.ListFormat('en', { type }).format(words);

/** Returns paragraphs. There are none if the plans come first. */
export function describeSituation(situation: Situation, request: QuoteRequest, quote: Quote): string[] {
  const job = describeJobPlan(request, quote, situation.calendar, situation.cheaperOffer);
  const paragraphs = [
    quote.subsidy !== undefined && looksMonthly(request) && askAboutIncome(request),
    ...(situation.kind === 'program'
      ? [...describePrograms(situation, quote), job]
      : describeBuying(situation, quote, job)),
    situation.facesWorkRequirement && workRequirement,
  ];
  return paragraphs.flatMap((text) => text || []);
}

function describeBuying(situation: Situation, quote: Quote, job: string) {
  const { kind, calendar, offer, split, costlyPremium } = situation;
  return [
    kind === 'losing-coverage' && describeCalendar(calendar),
    ...(offer ? describeOffer(offer) : []),
    job,
    situation.lacksCredit && 'You get no tax credit, so you would pay full price.',
    split &&
      split.second.length > 0 &&
      `Buy a separate policy for ${namePeople(split.second)}, so that the others keep their cost-sharing reductions. To quote it, add +covered to the others' --age.`,
    situation.incomeNote?.text,
    costlyPremium !== undefined &&
      !offer &&
      !split &&
      `At ${toDollars(costlyPremium)} a month, the first plan takes at least a quarter of your income.`,
    situation.needsClinic &&
      'Community health centers charge by income, with or without insurance. Find a clinic at https://findahealthcenter.hrsa.gov/',
    situation.mayHaveOffer &&
      "If someone is covered at work, that job's offer to the family can end your tax credit. Check it with --job-offer.",
    findNote(quote, 'hsa-deposit')?.text,
    kind !== 'picks' && calendar.loss?.isOver === false && cobra,
  ];
}

const workRequirement = `Medicaid has a work requirement: adults who earn under ${toMoney(workIncome)} a month may have to show 80 hours a month of work, school or volunteering. Exemptions include a disability or serious illness, pregnancy, tribal membership, and caring for a child under 14 or a disabled person.`;

const askAboutIncome = ({ income = 0 }: QuoteRequest): string =>
  `Is ${toMoney(income)} your income for a whole year? If it is for one month, quote again with an income of ${toMoney(fromCents(12 * toCents(income)))}. What follows assumes a whole year.`;

const signUpForMedicare = 'Sign up for Medicare at https://www.ssa.gov/medicare';

const applyAtExchange = ({ state, planYear }: Quote): string =>
  `Apply at ${findOwnExchange(state, planYear)?.url ?? 'https://www.healthcare.gov/'}`;

function describePrograms({ programs, isOpenAllYear, calendar }: Situation, quote: Quote): string[] {
  const names = joinWith('disjunction', [
    ...new Set(programs.flatMap((each) => programNames[each].split(' or '))),
  ]);
  const hasMedicaid = programs.some((each) => each.startsWith('medicaid'));
  const facts = [
    `You probably qualify for ${names}.`,
    hasMedicaid && `${isOpenAllYear ? 'It' : 'Medicaid'} is free or nearly free, and open all year.`,
    programs.some((each) => each !== 'medicare') && applyAtExchange(quote),
  ];
  return [
    facts.filter(Boolean).join(' '),
    ...(programs.includes('medicare') ? [signUpForMedicare] : []),
    ...(hasMedicaid
      ? [
          'Not eligible? Add +denied to the --age of whoever was turned down. If that was under the work requirement, add +no-credit instead.',
        ]
      : []),
    ...(calendar.deadline !== undefined && !programs.includes('medicare')
      ? [`Apply soon. If you are turned down, you need a plan. ${describeCalendar(calendar)}`]
      : []),
  ];
}

const cobra =
  'If you are offered COBRA, compare its premium, count the deductible that you have already met, and know that dropping it later gives no right to enroll.';

const namePeople = (positions: readonly number[]): string =>
  joinWith(
    'conjunction',
    positions.map((at) => `person ${at + 1}`),
  );

/** Says whom the premiums are for, and which programs the others have. */
export function describePeople(request: QuoteRequest, quote: Quote, { programs }: Situation): string[] {
  const { people } = quote;
  if (people.every(({ isQuoted }) => isQuoted)) return [];
  const name = (isMeant: (person: Quote['people'][number]) => boolean) =>
    joinWith(
      'conjunction',
      people.flatMap((person, at) =>
        isMeant(person) ? `person ${at + 1} (${request.people[at]?.age})` : [],
      ),
    );
  return [
    `Premiums are only for ${name(({ isQuoted }) => isQuoted)}.`,
    ...programs.map((code) =>
      join(
        `${programNames[code].replace(/^./, (letter) => letter.toUpperCase())} is probably open to ${name(({ program }) => program === code)}.`,
        code === 'medicare' ? signUpForMedicare : applyAtExchange(quote),
      ),
    ),
  ];
}

function describeOffer({ people, isAdvised, price, note }: AffordableOffer): string[] {
  const plan = `job's plan, at ${toMoney(price)} a month`;
  const sentences = [
    isAdvised
      ? `The ${plan}, is probably best for ${namePeople(people)}.`
      : `Compare the ${plan}, with the full prices below.`,
    'It counts as affordable, so there is no tax credit for them.',
  ];
  return [join(...sentences), note.text];
}

/** Returns what a total is for: `a year`, `from July to December`, or `in December`. */
export function toPeriod({ months = 12 }: Pick<Quote, 'months'>): string {
  if (months === 12) return 'a year';
  return `${months === 1 ? 'in' : 'from'} ${nameMonths(months)}`;
}

/** Says until when to enroll, and what the start changes. */
export function describeStart(request: QuoteRequest, quote: Quote, { kind, calendar }: Situation): string[] {
  const { months = 12, state, planYear } = quote;
  const dates = { coverageEnds: calendar.loss?.lastCoveredDay };
  const wanted = toYear(findQuoteCalendar(calendar.today, request, { state }, dates).start);
  const isYearChosen = (request.planYear ?? request.effectiveDate ?? request.currentPlan) !== undefined;
  const hasCalendar = isSubsidized(request) && kind !== 'program';
  const lines = [
    hasCalendar && kind !== 'losing-coverage' && describeCalendar(calendar),
    months < 12 &&
      `Totals are for coverage ${toPeriod(quote)}. The whole deductible applies, and it starts over in January.`,
    hasCalendar &&
      !isYearChosen &&
      wanted !== planYear &&
      calendar.status !== 'year-over' &&
      `We do not have the plans for ${wanted}. These prices are for ${planYear}.`,
  ];
  return lines.flatMap((line) => line || []);
}
