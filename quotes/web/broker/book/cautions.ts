/** What else a proposal must say: above the plans if it could change a decision, and otherwise in the small print. */

import { groupBy } from '../../../../src/lib/group-by.ts';
import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import type { Note } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { revealingNotes } from '../../../people-files/book/report.ts';
import { leavesOutMedicare } from '../../../people-files/book/without-medicare.ts';
import type { Change } from '../../../rules/renewal/conclusion.ts';
import { join, type Sentence } from '../../../rules/sentences.ts';
import { say, toList } from '../../messages/language.ts';
import { describeLoss } from '../../ui/advice.ts';
import { toDayName } from '../../ui/deadline.ts';
import { noteJobPlan } from '../../ui/job-plan.ts';
import { noteShortYear } from '../../ui/period.ts';
import { noteSplit } from '../../ui/policy.ts';
import { type Case, describeMedicare, isBeforeCredit, nameItem, type Shown, toDate } from './letter.ts';

function describeChange(change: Change, { quote: { renewal, subsidy, planYear } }: Case): Sentence {
  switch (change) {
    case 'costly-drug':
      return t('Your plan does not cover a costly drug of yours.');
    case 'other-insurer':
      return t('Your plan moves to another insurer.');
    case 'drug-dropped':
      return t('Your plan stops covering one of your drugs.');
    case 'weaker-reductions':
      return t('You’ll pay more for care in {year}. At this income, your extra savings shrink or end.', {
        year: planYear,
      });
    case 'off-exchange':
      return t(
        'Your plan is outside the Marketplace, so it gets no tax credit. With a Marketplace plan, you may get {amount} a month.',
        { amount: toDollars(subsidy?.credit) },
      );
    case 'credit-gained':
      return t('Update your application to get a tax credit of {amount} a month.', {
        amount: toDollars(subsidy?.credit),
      });
    case 'unused-reductions':
      return t('You may qualify for extra savings, but only in a Silver plan.');
    // The renewal has a note for each of these.
    case 'needs-exemption':
    case 'different-people':
    case 'turns-26':
      return renewal?.notes
        .filter(({ code }) => code === change)
        .map(say.renewalNote)
        .join(' ');
  }
}

/** These go above the plans. */
const urgent = [
  'fictional',
  'landscape-differs',
  'plans-edited',
  'no-plans',
  'no-income',
  'over-income-limit',
  'near-income-limit',
  'under-income-floor',
  'affordable-offer',
  'unknown-offer',
];

/** Returns what must be read before the figures. */
export function listCautions(clientCase: Case): string {
  const { quote, conclusion, declining } = clientCase;
  const { subsidy, assumptions, planYear } = quote;
  const notes = assumptions.filter(({ code }) => urgent.includes(code));
  const warnings = [say.yearWarning(planYear, toDate(clientCase.today))];
  if (conclusion?.isAllMedicare) return join(...warnings);
  const isExplained = notes.some(({ code }) => code === 'over-income-limit' || code === 'under-income-floor');
  const lacksCredit =
    conclusion !== undefined &&
    (isBeforeCredit(quote) || conclusion.kind === 'program' || (conclusion.lostCredit && !isExplained));
  const { option } = conclusion ?? {};
  const hasMedicare = conclusion !== undefined && conclusion.medicare.length > 0;
  return join(
    ...warnings,
    clientCase.isContradicted &&
      t(
        'Our estimate differs from what you pay now. Confirm your income and household with us before you rely on these prices.',
      ),
    ...noteSplit(clientCase.request, quote),
    noteJobPlan(clientCase.request, quote, clientCase.calendar),
    clientCase.hasIchra &&
      t('These prices are before your employer’s ICHRA allowance, and without a tax credit.'),
    declining &&
      t(
        'If the ICHRA is not affordable for you, you can decline it and get a tax credit of {amount} a month.',
        { amount: toDollars(declining.credit) },
      ),
    hasMedicare && describeMedicare(conclusion, clientCase),
    leavesOutMedicare(clientCase.request) &&
      t(
        'These prices leave out whoever can have Medicare by {start}. That person still counts on your tax return.',
        {
          start: toDayName(clientCase.calendar.start),
        },
      ),
    hasMedicare &&
      t('The tax credit usually ends when Medicare can start, and signing up late can cost a penalty.'),
    conclusion?.lostCredit !== undefined &&
      conclusion.kind !== 'credit-lost' &&
      t('Your tax credit of {amount} a month ends.', { amount: toDollars(conclusion.lostCredit.amount) }),
    lacksCredit && subsidy && say.subsidy(subsidy),
    ...(conclusion?.changes ?? []).map((change) => describeChange(change, clientCase)),
    ...(option?.losses.map((loss) => describeLoss(loss, option)) ?? []),
    ...(conclusion?.assumed ?? []).map(say.renewalNote),
    ...notes.map((note) =>
      note.code === 'no-income'
        ? t('These prices are before any tax credit. Tell us your income to see if you get one.')
        : say.assumption(note),
    ),
  );
}

/** The page says the same elsewhere or in fewer words, or they are about plans that it does not show. */
const leftOut = [
  ...revealingNotes,
  'expected-cost',
  'assumed-price',
  'main-county',
  'no-credit',
  'catastrophic-exemption',
  'needs-exemption',
  'kept-tribal',
  'kept-no-program',
  'different-people',
  'turns-26',
];

/** These matter only next to today's premium. */
const aboutToday = ['year-younger', 'same-coverage', 'same-eligibility'];

/** What holds for several plans is said once. */
function describePlanNotes(plans: readonly Shown[], isWanted: (note: Note) => boolean): Sentence[] {
  const notes = plans.flatMap(({ item }) => (item.notes ?? []).map((note) => ({ item, note })));
  const byText = groupBy(
    notes.filter(({ note }) => isWanted(note)),
    ({ note }) => say.planNote(note),
  );
  return [
    notes.some(({ note }) => note.code === 'assumed-price') &&
      t('Where a plan states no price, a usual one is assumed.'),
    ...[...byText].map(([text, alike]) => `${toList(alike.map(({ item }) => nameItem(item)))}: ${text}`),
  ];
}

/** Returns the assumptions that are not among the cautions. */
export function listAssumptions({ quote, conclusion }: Case, plans: readonly Shown[]): string {
  const isSmall = ({ code }: Note) => ![...urgent, ...leftOut].includes(code) && !code.startsWith('drug-');
  const { subsidy, renewal, assumptions, source } = quote;
  if (conclusion?.isAllMedicare)
    return t('Social Security decides when your Medicare starts. This letter is not from the government.');
  return join(
    subsidy?.credit
      ? t('Prices include a tax credit of up to {amount} a month.', { amount: toDollars(subsidy.credit) })
      : undefined,
    t('Totals are estimates for care in the plan’s network.'),
    ...noteShortYear(quote.months),
    ...describePlanNotes(plans, isSmall),
    renewal !== undefined && renewal.status === 'other-plan' && say.renewal(renewal),
    ...(renewal?.notes ?? [])
      .filter(
        (note) => isSmall(note) && (conclusion?.before !== undefined || !aboutToday.includes(note.code)),
      )
      .map(say.renewalNote),
    ...assumptions.filter((note) => isSmall(note) || note.code.startsWith('drug-')).map(say.assumption),
    say.source(source),
    say.disclaimer(quote),
  );
}
