/** The notes of a quote that a household has to act on. */

import type { ComponentChildren, VNode } from 'preact';
import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { navigate, toHref } from '../../../../web/navigation/location.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import { Link, OutLink } from '../../../../web/ui/parts.tsx';
import { openSheet } from '../../../../web/ui/sheet.tsx';
import { toYear } from '../../../rules/enrollment/days.ts';
import { hasJobDeadline } from '../../../rules/quote/job-plan.ts';
import { findNote } from '../../../rules/quote/policy.ts';
import type { Situation } from '../../../rules/quote/situation.ts';
import { join } from '../../../rules/sentences.ts';
import { medicareAge } from '../../../rules/subsidy/programs.ts';
import { isPriced, readShopper } from '../../address/shopper.ts';
import { say, toList, toServiceName } from '../../messages/language.ts';
import { describeChance, describeDeadline, describeWithoutGap } from '../../ui/deadline.ts';
import { describeCheaperOffer, describeJobDeadline, describeTimeToJoin } from '../../ui/job-plan.ts';
import { Note } from '../../ui/note.tsx';
import { findApplication } from '../enroll/exchanges.ts';
import { concludeIncome } from '../income/conclusion.ts';
import { ClinicLink, IncomeNote } from '../income/income-note.tsx';
import { describeSharedNotes } from './card-notes.ts';
import { AddIncome } from './income.tsx';
import { describeFictional, findNoPlans, isUrgent, listDataWarnings } from './notes.tsx';
import { PolicyNote } from './policy-note.tsx';
import { NoProgramNote, ProgramSteps } from './programs.tsx';
import { readKind, toRequest } from './quotes.ts';
import { concludeSecond } from './situation.ts';
import { readCalendar } from './start-date.ts';
import { WorkRequirement } from './work-requirement.tsx';

interface Result {
  readonly query: Query;
  readonly quote: Quote;
  readonly situation: Situation;
  /** The page's own, which no note repeats. */
  readonly headline: Headline;
  readonly renewal: { readonly conclusion: Headline; readonly warnings: readonly string[] } | undefined;
}

type Notes = Generator<VNode>;

/** The keys of the notes that no other may displace: someone needs none of these plans, or an answer is not counted. */
const pinned: readonly unknown[] = ['programs', 'current', 'unpriced'];

/** Above the plans stand only these, and the weightiest note. */
export function divideAdvice(advice: readonly VNode[]): readonly [above: VNode[], below: VNode[]] {
  const isAbove = ({ key }: VNode, at: number) => at === 0 || pinned.includes(key);
  return [advice.filter(isAbove), advice.filter((note, at) => !isAbove(note, at))];
}

/** Returns the weightiest first. */
export function listAdvice(result: Result): VNode[] {
  const hasPlans = !findNoPlans(result.quote);
  return [
    ...noteData(result),
    ...(hasPlans ? notePrices(result) : []),
    ...notePeople(result),
    ...noteJob(result),
    ...(hasPlans ? noteSituation(result) : []),
    ...noteRest(result),
  ];
}

const warn = (text: string) => <Note key={text} text={text} isWarning />;

function* noteData({ quote }: Result): Notes {
  const later = describeSharedNotes(quote);
  yield* listDataWarnings(quote.planYear, quote)
    .filter((text) => !later.includes(text))
    .map(warn);
  if (findNote(quote, 'fictional')) yield warn(describeFictional());
}

/** Why the prices may not be those that the shopper has asked for. */
function* notePrices({ query, quote, situation: { calendar, split } }: Result): Notes {
  const isSmallGroup = readKind(query) === 'small-group';
  const isYearChosen = query.has('planYear') || query.has('currentPlan') || isSmallGroup;
  const [wanted, year] = [toYear(readCalendar(query, { state: quote.state }).start), quote.planYear];
  if (!isYearChosen && wanted !== year && calendar.status !== 'year-over')
    yield warn(t('We do not have the plans for {wanted}. These prices are for {year}.', { wanted, year }));
  if (isSmallGroup)
    yield (
      <Note
        key="employer"
        text={t(
          'Only employers can buy these plans. Premiums are for your household, before the employer’s share.',
        )}
      />
    );
  if (quote.needsZipCode) yield <ZipCodeQuestion key="zip" county={say.place(quote.countyName)} />;
  if (query.has('currentPlan') && !quote.renewal) yield <UnknownPlan key="current" />;
  if (findNote(quote, 'no-income')) yield <AddIncome key="income" query={query} quote={quote} />;
  yield* noteUnpricedCare(query, quote);
  if (split) yield <PolicyNote key="policy" query={query} quote={quote} split={split} />;
}

function* noteUnpricedCare(query: Query, quote: Quote): Notes {
  const unpriced = readShopper(query).people.flatMap(({ care }, at) =>
    typeof care === 'string' || !quote.people[at]?.isQuoted ? [] : care.filter((each) => !isPriced(each)),
  );
  if (unpriced.length === 0 || readKind(query) === 'dental') return;
  const names = toList([...new Set(unpriced.map(({ service }) => toServiceName(service)))]);
  yield (
    <Note key="unpriced" isWarning text={t('Not counted, for lack of a price: {names}.', { names })}>
      <SheetLink to="care">{t('Add the price')}</SheetLink>
    </Note>
  );
}

function* notePeople({ query, quote, situation, headline, renewal }: Result): Notes {
  const { kind, programs, calendar } = situation;
  const isInHeadline = kind === 'program' && programs.length === 1 && headline !== renewal?.conclusion;
  if (programs.length > 0)
    yield <ProgramSteps key="programs" {...{ query, quote, situation, isInHeadline }} />;
  if (situation.facesWorkRequirement) yield <WorkRequirement key="work" />;
  if (kind === 'program' && calendar.deadline !== undefined && !programs.includes('medicare'))
    yield (
      <Note key="soon" icon="calendar" text={t('Apply soon. If you are turned down, you need a plan.')}>
        {join(describeChance(calendar), describeWithoutGap(calendar))}
      </Note>
    );
}

function* noteJob({ query, quote, situation: { cheaperOffer, calendar }, headline }: Result): Notes {
  const isNew = (text: string) => !headline.text?.includes(text);
  const price = cheaperOffer && describeCheaperOffer(cheaperOffer);
  if (price && isNew(price)) yield warn(price);
  if (hasJobDeadline(toRequest(query), quote, calendar) && isNew(describeTimeToJoin(calendar)))
    yield <Note key="job" icon="calendar" text={describeJobDeadline(calendar)} />;
}

/** Each of these can be the headline, if nothing weightier is. */
function* noteSituation({ query, quote, situation, headline, renewal }: Result): Notes {
  const { kind, calendar, split } = situation;
  function* note(other: Headline | undefined): Notes {
    if (other && other.title !== headline.title) yield warn(join(other.title, other.text));
  }
  yield* (renewal?.warnings ?? []).map(warn);
  if (kind === 'program') return;
  const income = concludeIncome(quote);
  yield* note(renewal?.conclusion);
  if (split?.second.length) yield* note(concludeSecond(toRequest(query), split));
  yield* note(income);
  if (income) yield <IncomeNote key="limit" quote={quote} />;
  // The note for an income below the floor names clinics, too.
  if (situation.needsClinic && income?.replaces !== 'under-income-floor')
    yield (
      <Note key="clinic" text={t('Can’t afford a plan? Community health centers charge by income.')}>
        <ClinicLink />
      </Note>
    );
  if (situation.mayHaveOffer) yield <OfferQuestion key="offer" />;
  // Otherwise, the next step's deadline says it all.
  const { status, right, loss } = calendar;
  const isSpecial = right === 'tribal' || right === 'lost-coverage' || loss?.withoutGap !== undefined;
  if (status === 'closed' || status === 'other-start' || isSpecial)
    yield* note(describeDeadline(calendar, quote));
}

function* noteRest({ query, quote, situation: { split, mayHaveOffer } }: Result): Notes {
  const shopper = readShopper(query);
  yield* describeSharedNotes(quote).map(warn);
  const highUse = findNote(quote, 'high-use');
  if (highUse)
    yield (
      <Note key="use" text={say.assumption(highUse)}>
        <SheetLink to="care">{t('State last year’s number')}</SheetLink>
      </Note>
    );
  if (query.has('hasNoProgram')) yield <NoProgramNote key="no-program" shopper={shopper} />;
  const said = [
    concludeIncome(quote)?.replaces,
    split && 'separate-policies',
    mayHaveOffer && 'needs-no-coverage',
  ];
  for (const note of quote.assumptions.filter((each) => isUrgent(each) && !said.includes(each.code)))
    yield <Note key={note.code} text={withoutCents(say.assumption(note))} />;
  const isNearMedicare = shopper.people.some(
    ({ age }, index) =>
      age >= medicareAge - 1 && quote.people[index]?.isQuoted && quote.people[index].program === 'none',
  );
  if (isNearMedicare)
    yield (
      <Note
        key="near-medicare"
        text={t(
          'At 65, most people move to Medicare and no longer get a tax credit. Signing up late can mean a penalty.',
        )}
      >
        <OutLink href={findApplication('medicare', quote)}>{t('Learn about Medicare')}</OutLink>
      </Note>
    );
}

/** These amounts follow from an estimated income. Rounding down keeps a limit such as "at most $493" true. */
const withoutCents = (text: string): string => text.replaceAll(/(\$[\d,]+)\.\d\d/g, '$1');

const SheetLink = (props: { readonly to: 'care' | 'household'; readonly children: ComponentChildren }) => (
  <button type="button" class="link" aria-haspopup="dialog" onClick={() => openSheet(props.to)}>
    {props.children}
  </button>
);

const UnknownPlan = () => (
  <Note isWarning text={t('We cannot find your current plan among those sold at this address.')}>
    <SheetLink to="household">{t('Change the plan or the address')}</SheetLink>
    <span class="screen">{' · '}</span>
    <Link to={{ currentPlan: '', previousIncome: '', losesCredit: '' }} class="screen">
      {t('Go on without it')}
    </Link>
  </Note>
);

const OfferQuestion = () => (
  <Note
    text={t(
      'Is the person you left out covered at work? That job’s offer to the family can end your tax credit.',
    )}
  >
    <SheetLink to="household">{t('Add the job’s offer')}</SheetLink>
  </Note>
);

function ZipCodeQuestion({ county }: { readonly county: string }) {
  return (
    <Note isWarning>
      <form
        class="inline row"
        onSubmit={(event) => {
          event.preventDefault();
          navigate(toHref({ zipCode: `${new FormData(event.currentTarget).get('zipCode')}` }));
        }}
      >
        <label for="zipCode">
          {t('Plans and premiums differ within {county}. Enter your ZIP code:', { county })}
        </label>
        <input
          id="zipCode"
          name="zipCode"
          required
          inputMode="numeric"
          pattern="[0-9]{5}"
          title={t('Five digits')}
        />
        <button type="submit">{t('Update')}</button>
      </form>
    </Note>
  );
}
