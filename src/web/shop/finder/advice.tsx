/** The notes of a quote that a household has to act on. */

import type { Situation } from '../../../plan/quote/situation.ts';
import { isYearOver } from '../../../plan/quote/source.ts';
import { medicareAge } from '../../../plan/subsidy/programs.ts';
import type { Quote } from '../../../plan/types.ts';
import type { Query } from '../../address/query.ts';
import { readShopper } from '../../address/shopper.ts';
import { say, t } from '../../messages/language.ts';
import { navigate, toHref } from '../../navigation/location.ts';
import { toDayName } from '../../ui/deadline.ts';
import { Note } from '../../ui/note.tsx';
import { OutLink } from '../../ui/parts.tsx';
import { findApplication } from '../enroll/exchanges.ts';
import { concludeIncome } from '../income/conclusion.ts';
import { IncomeNote } from '../income/income-note.tsx';
import { AddIncome } from './income.tsx';
import { describeFictional, findNoPlans, isUrgent, listDataWarnings } from './notes.tsx';
import { Programs } from './programs.tsx';
import { describeUnknownPlan, readKind } from './quotes.ts';
import { concludeOffer } from './situation.ts';
import { chooseStart, readStart, toYear } from './start-date.ts';

export function Advice(props: {
  readonly query: Query;
  readonly quote: Quote;
  readonly situation: Situation;
  /** Whether the page's headline already describes the situation. */
  readonly isLeading: boolean;
}) {
  const { query, quote, situation, isLeading } = props;
  const shopper = readShopper(query);
  const isNearMedicare = shopper.people.some(
    ({ age }, index) =>
      age >= medicareAge - 1 && quote.people[index]?.isQuoted && quote.people[index].program === 'none',
  );
  const hasPlans = !findNoPlans(quote);
  const income = hasPlans ? concludeIncome(quote) : undefined;
  const said = income?.replaces;
  const hasProgram = isLeading && situation.kind === 'program';
  const offer = 'offer' in situation ? situation.offer : undefined;
  const start = readStart(query, quote.state);
  const wanted = chooseStart(start, shopper.start);
  const isYearChosen = query.has('planYear') || query.has('currentPlan') || readKind(query) === 'small-group';
  return (
    <>
      {listDataWarnings(quote.planYear, quote).map((text) => (
        <Note key={text} text={text} isWarning />
      ))}
      {quote.assumptions.some(({ code }) => code === 'fictional') && (
        <Note text={describeFictional()} isWarning />
      )}
      {hasPlans &&
        !isYearChosen &&
        toYear(wanted) !== quote.planYear &&
        !isYearOver(quote.planYear, new Date()) && (
          <Note
            text={t('We do not have the plans for {wanted}. These prices are for {year}.', {
              wanted: toYear(wanted),
              year: quote.planYear,
            })}
            isWarning
          />
        )}
      {hasPlans && readKind(query) === 'small-group' && (
        <Note
          text={t(
            'Only employers can buy these plans. Premiums are for your household, before the employer’s share.',
          )}
        />
      )}
      {quote.needsZipCode && <ZipCodeQuestion county={say.place(quote.countyName)} />}
      {hasPlans && <AddIncome query={query} quote={quote} />}
      {hasPlans && query.has('currentPlan') && !quote.renewal && (
        <Note text={describeUnknownPlan()} isWarning />
      )}
      {/* Shown as a note when the headline is about something else. */}
      {offer && situation.kind !== 'job-offer' && <Note isWarning>{concludeOffer(offer, shopper).text}</Note>}
      {income && situation.kind === 'losing-coverage' && !offer ? (
        <Note isWarning>{income.text}</Note>
      ) : (
        income && (quote.renewal || isLeading) && <Note text={`${income.title} ${income.text}`} isWarning />
      )}
      {said && <IncomeNote quote={quote} />}
      <Programs
        shopper={shopper}
        quote={quote}
        isInHeadline={hasProgram && situation.programs.length === 1}
      />
      {hasProgram && start.loss?.isOver === false && (
        <Note
          icon="calendar"
          text={t('Apply soon. If you are turned down, you have until {day} to enroll in a plan.', {
            day: toDayName(start.loss.lastDayToEnroll),
          })}
        />
      )}
      {quote.assumptions
        .filter((note) => isUrgent(note) && note.code !== said && note !== offer?.note)
        .map((note) => (
          <Note key={note.code} text={say.assumption(note)} />
        ))}
      {isNearMedicare && (
        <Note
          text={t(
            'At 65, most people move to Medicare and no longer get a tax credit. Signing up late can mean a penalty.',
          )}
        >
          <OutLink href={findApplication('medicare', quote)}>{t('Learn about Medicare')}</OutLink>
        </Note>
      )}
    </>
  );
}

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
