import { useState } from 'preact/hooks';
import { findToday } from '../../../../src/lib/days.ts';
import type { Quote } from '../../../../src/plan/types.ts';
import type { components } from '../../../../src/routes/generated/types.ts';
import { type Changes, type Query, toQuery } from '../../../../web/address/query.ts';
import { toReason, useLoaded } from '../../../../web/api.ts';
import { t } from '../../../../web/language.ts';
import { focusContent } from '../../../../web/navigation/focus.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { OnDemand } from '../../../../web/ui/on-demand.tsx';
import { Slow } from '../../../../web/ui/slow.tsx';
import { unfoldInvalid } from '../../../../web/ui/unfold-invalid.ts';
import { listStarts } from '../../../rules/enrollment/calendar.ts';
import { findShoppingYear, toYear } from '../../../rules/enrollment/days.ts';
import { canIncomeHaveChanged } from '../../../rules/subsidy/changed-income.ts';
import { keepHousehold } from '../../address/parameters.ts';
import { readShopper, writeShopper } from '../../address/shopper.ts';
import { findPlaces } from '../../find-places.ts';
import { forgetDraft, useDraft } from '../../ui/draft.ts';
import { Note } from '../../ui/note.tsx';
import { Options } from '../../ui/options.tsx';
import { AgeFields } from './age-fields.tsx';
import { type Answers, changePerson, listPeople, toAnswers, toShopper } from './answers.ts';
import { changeShopper } from './change-shopper.ts';
import { AmountInput } from './income.tsx';
import { IncomeFields } from './income-fields.tsx';
import { MoreQuestions } from './more-questions.tsx';
import { PastUse } from './past-use.tsx';
import { noFilters, readKind } from './quotes.ts';
import { findRenewalYear, readCalendar, toFirstDay } from './start-date.ts';
import { StartFields } from './start-fields.tsx';
import { useYears } from './years.ts';

type Place = components['schemas']['Place'];

const load = () => import('./extras.ts');

/** Asks where people live, who they are and what they earn. */
export function HouseholdForm(props: {
  readonly query: Query;
  /** The quote that is being changed. */
  readonly quote?: Quote | undefined;
  /** What is wrong with the link that has filled in the form. */
  readonly refusal?: string | undefined;
}) {
  const { query, quote, refusal } = props;
  const shopper = readShopper(query);
  const quotedPlace = query.get('zipCode') ?? quote?.countyName ?? '';
  const basis = `${toQuery({ lang: '', currentPlan: query.getAll('currentPlan') }, keepHousehold(query))}`;
  const [typed, setTyped] = useDraft<Answers>(basis, query);
  const answers = typed ?? toAnswers(query);
  const onChange = (changes: Partial<Answers>) => setTyped((last = answers) => ({ ...last, ...changes }));
  const answering = { answers, onChange };
  const { currentPlan, dates: newDates } = answers;
  const place = answers.place?.trim() ?? quotedPlace;
  const [choices, setChoices] = useState<readonly Place[]>([]);
  const [failure, setFailure] = useState(refusal ?? '');
  const [isSending, setSending] = useState(false);
  const people = listPeople(answers);
  const isSamePlace = place === quotedPlace && quote !== undefined;
  const found = useZipCode(isSamePlace ? '' : place);
  const dates = newDates ?? shopper;
  const now = new Date();
  const quotedYears = useYears(quote);
  const loadedYears = isSamePlace ? quotedYears : found?.planYears;
  const renewalYear =
    currentPlan === '' ? (loadedYears?.[0] ?? findShoppingYear(now)) : findRenewalYear(currentPlan);
  const years = renewalYear === undefined ? loadedYears : [renewalYear];
  const drafted = toQuery(
    writeShopper({ ...shopper, people, start: dates.start, coverageEnds: dates.coverageEnds }),
    query,
  );
  const findStart = (planYear?: number) =>
    readCalendar(drafted, { state: (isSamePlace ? quote : found)?.state ?? '', planYear }).start;
  const wanted = findStart();
  // Until the place is known, no other year is offered.
  const hasPlans = (day: string) => (years ?? [toYear(wanted)]).includes(toYear(day));
  const isAsQuoted = isSamePlace && !newDates && currentPlan === (query.get('currentPlan') ?? undefined);
  const start = isAsQuoted ? toFirstDay(quote) : findStart(hasPlans(wanted) ? toYear(wanted) : years?.[0]);
  const canIncomeChange = canIncomeHaveChanged(toYear(start), now);

  const submit = async (form: HTMLFormElement, chosen: Place | undefined) => {
    const answered = toShopper(
      { ...answers, hasIncomeChanged: canIncomeChange && answers.hasIncomeChanged },
      shopper,
    );
    if (people.every(({ needsNoCoverage }) => needsNoCoverage))
      return setFailure(t('Check “Needs coverage” for at least one person.'));
    if (currentPlan === '')
      return setFailure(t('Choose your current plan from the list, or select “I need a plan.”'));
    if (answered === undefined)
      return setFailure(t('Enter what you earned so far, and your monthly income. Either can be 0.'));
    const { familyPremium = Infinity, employeePremium = 0 } = answered.jobOffer ?? {};
    if (familyPremium < employeePremium)
      return setFailure(
        t('The family’s price includes the employee, so it cannot be lower than the employee’s.'),
      );
    const finish = (changes: Changes) => {
      const sheet = form.closest('dialog');
      changeShopper(answered, {
        ...(refusal && resetOnInvalidLink),
        ...(newDates && resetOnNewDates),
        ...changes,
        currentPlan: currentPlan ?? '',
      });
      // On the start page, the draft stays for Back.
      if (sheet === null) return focusContent();
      setTyped(undefined);
      forgetDraft();
      // Closing restyles the whole page, so it waits a frame, in which the plans may arrive.
      requestAnimationFrame(() => {
        sheet.close();
        focusContent();
      });
    };
    if (chosen !== undefined)
      return finish({ ...resetOnNewPlace, county: chosen.county, zipCode: chosen.zipCode ?? '' });
    if (isSamePlace) return finish({});
    const places = place === '' ? [] : await findPlaces(place);
    const [first] = places;
    if (first === undefined)
      return setFailure(
        t('We cannot find “{text}”. Enter a ZIP code, or a city and state.', { text: place }),
      );
    if (places.length > 1) return setChoices(places);
    // With a ZIP code, the county is left out, so that the quote says whether it had to assume one.
    finish({ ...resetOnNewPlace, county: first.zipCode ? '' : first.county, zipCode: first.zipCode ?? '' });
  };

  const alert = failure !== '' && (
    <div role="alert" ref={(element) => element?.scrollIntoView({ block: 'nearest' })}>
      <Note text={failure} isWarning />
    </div>
  );
  return (
    <form
      // Otherwise, the browser would save the answers in its history.
      autocomplete="off"
      class="household"
      aria-label={t('Your household')}
      onInput={() => setFailure('')}
      onInvalidCapture={unfoldInvalid}
      // In a search for a plan or a drug, Enter would leave before anything is chosen.
      onKeyDown={(event) => {
        if (
          event.key === 'Enter' &&
          event.target instanceof HTMLInputElement &&
          event.target.type === 'search'
        )
          event.preventDefault();
      }}
      onSubmit={(event) => {
        event.preventDefault();
        setFailure('');
        const chosen = choices.find(({ county }) => county === event.submitter?.getAttribute('value'));
        setSending(true);
        submit(event.currentTarget, chosen)
          .catch((error) => setFailure(toReason(error)))
          .finally(() => setSending(false));
      }}
    >
      {failure === refusal && alert}
      <Options
        name="purpose"
        label={t('New or renewing')}
        texts={{ new: t('I need a plan'), renewing: t('I’m renewing') }}
        value={currentPlan === undefined ? 'new' : 'renewing'}
        onChange={(value) => onChange({ currentPlan: value === 'new' ? undefined : '' })}
      />
      <Field class="place" for="place" label={t('ZIP code, city or county')}>
        <input
          id="place"
          required
          maxLength={200}
          autocomplete="postal-code"
          value={answers.place ?? quotedPlace}
          onInput={({ currentTarget }) => {
            onChange({ place: currentTarget.value });
            setChoices([]);
          }}
        />
        {found?.city && <small translate={false}>{`${found.city}, ${found.state}`}</small>}
      </Field>
      {currentPlan !== undefined && (
        <OnDemand load={load}>
          {({ PlanSearch }) => (
            <PlanSearch
              query={query}
              // From October, people renew for the next year, although this one can still be quoted.
              quote={quote && quote.planYear >= findShoppingYear(now) ? quote : undefined}
              place={isSamePlace ? quote.county : place}
              chosen={currentPlan}
              onChoose={(id) => onChange({ currentPlan: id })}
            />
          )}
        </OnDemand>
      )}
      <AgeFields {...answering} />
      <IncomeFields
        {...answering}
        canChange={canIncomeChange}
        year={toYear(start)}
        isYearKnown={
          isSamePlace || found?.planYears.length === 1 || found?.planYears.includes(toYear(wanted)) === true
        }
      />
      {shopper.previousIncome !== undefined && currentPlan && (
        <Field for="previousIncome" label={t('Income the year before, if it was different')}>
          <AmountInput {...answering} name="previousIncome" />
        </Field>
      )}
      <PastUse
        name="pastUse"
        label={t('Your doctor visits and prescriptions last year')}
        value={answers.drafts[0]?.pastUse}
        onChange={(pastUse) => onChange(changePerson(answers, 0, { pastUse }))}
      />
      <div>
        {readKind(query) !== 'small-group' && (
          <StartFields
            dates={{ start: dates.start, coverageEnds: dates.coverageEnds }}
            start={start}
            choices={listStarts(findToday(now), dates.coverageEnds).filter(hasPlans)}
            onChange={(changed) => onChange({ dates: changed })}
          />
        )}
        <MoreQuestions {...answering} quote={quote} />
      </div>
      {failure !== refusal && alert}
      {isSending && <Slow />}
      <button type="submit" class="go">
        {t('See my plans')}
      </button>
      <div aria-live="polite">
        {choices.length > 0 && <OnDemand load={load}>{({ Counties }) => <Counties of={choices} />}</OnDemand>}
      </div>
    </form>
  );
}

/** Looks up a ZIP code while the rest of the form is filled in, which confirms it and tells the year. */
function useZipCode(text: string): Place | undefined {
  const zipCode = /^\d{5}$/.test(text) ? text : '';
  const found = useLoaded(async () => (zipCode === '' ? [] : await findPlaces(zipCode)), zipCode);
  return found.isOld ? undefined : found.value?.[0];
}

/** The parameters to clear when the place changes. */
const resetOnNewPlace: Changes = { issuer: '', compare: '' };

/** The parameters to clear when the dates change, because the start determines the plan year. */
const resetOnNewDates: Changes = { planYear: '', compare: '' };

/** The parameters to clear after an invalid link, because the form has no fields for them. */
const resetOnInvalidLink: Changes = { ...noFilters, planYear: '' };
