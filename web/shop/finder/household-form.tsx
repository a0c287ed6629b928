import { useState } from 'preact/hooks';
import { listStarts } from '../../../insurance/rules/enrollment/calendar.ts';
import { findShoppingYear, toYear } from '../../../insurance/rules/enrollment/days.ts';
import type { Dates } from '../../../insurance/rules/enrollment/quote-calendar.ts';
import { findToday } from '../../../src/lib/days.ts';
import type { Quote } from '../../../src/plan/types.ts';
import type { components } from '../../../src/routes/generated/types.ts';
import { type Changes, hasPlace, type Query, toQuery } from '../../address/query.ts';
import {
  defaultCare,
  readShopper,
  type Shopper,
  toJobOffer,
  toNumber,
  writeShopper,
} from '../../address/shopper.ts';
import { findPlaces, toReason, useLoaded } from '../../api.ts';
import { say, t } from '../../messages/language.ts';
import { focusContent } from '../../navigation/place.ts';
import { Field } from '../../ui/field.tsx';
import { Note } from '../../ui/note.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import { Options } from '../../ui/options.tsx';
import { changeShopper } from './change-shopper.ts';
import { IncomeInput, readIncome } from './income.tsx';
import { IncomeFields, readIncomes } from './income-fields.tsx';
import { PastUse } from './past-use.tsx';
import { AgeField, type Draft, hasFacts } from './person-fields.tsx';
import { noFilters, readKind } from './quotes.ts';
import { findRenewalYear, readCalendar, toFirstDay } from './start-date.ts';
import { StartFields } from './start-fields.tsx';
import { useYears } from './years.ts';

type Place = components['schemas']['Place'];

const maxPeople = 20;
const emptyPerson: Draft = { age: '', care: defaultCare };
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
  const known = hasPlace(query) || query.has('age') ? shopper.people : [];
  const [drafts, setDrafts] = useState<readonly Draft[]>(
    known.length === 0 ? [emptyPerson] : known.map((each) => ({ ...each, age: `${each.age}` })),
  );
  /** Undefined until it is changed. The form can be opened before the quote has named its county. */
  const [newPlace, setPlace] = useState<string>();
  const place = newPlace ?? quotedPlace;
  /** Undefined for somebody who is not renewing, and empty until they have chosen. */
  const [currentPlan, setCurrentPlan] = useState(query.get('currentPlan') ?? undefined);
  /** Undefined until one of them is changed. */
  const [newDates, setDates] = useState<Dates>();
  const [asksJob, setAsksJob] = useState(query.has('jobOffer'));
  const [asksDrugs, setAsksDrugs] = useState(query.has('drug'));
  const hasAnyFacts = known.some(hasFacts) || shopper.householdSize !== undefined || shopper.hasExemption;
  const [asksFacts, setAsksFacts] = useState(hasAnyFacts);
  const [choices, setChoices] = useState<readonly Place[]>([]);
  const [failure, setFailure] = useState(refusal ?? '');
  // There is always an empty field, so that adding a person takes no click.
  const hasSpare = drafts.length > 1 && drafts.at(-1)?.age === '';
  const rows = hasSpare || drafts.length >= maxPeople ? drafts : [...drafts, emptyPerson];
  const people = drafts.filter(({ age }) => age !== '').map((each) => ({ ...each, age: Number(each.age) }));
  const change = (index: number) => (changed: Draft) => setDrafts(rows.with(index, changed));
  const [you = emptyPerson] = rows;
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

  const submit = async (form: HTMLFormElement, chosen: Place | undefined) => {
    const data = new FormData(form);
    const incomes = readIncomes(form, shopper);
    const jobOffer = data.has('employee') ? readJobOffer(form, drafts) : shopper.jobOffer;
    const answers = {
      people,
      ...incomes,
      jobOffer,
      start: dates.start,
      coverageEnds: dates.coverageEnds,
      previousIncome: currentPlan ? readIncome(form, 'previousIncome') : undefined,
      householdSize: toNumber(`${data.get('householdSize') ?? ''}`),
      hasExemption: data.has('hasExemption'),
    };
    const finish = (changes: Changes) => {
      const sheet = form.closest('dialog');
      changeShopper(
        { ...shopper, ...answers },
        {
          ...(refusal && resetOnInvalidLink),
          ...(newDates && resetOnNewDates),
          ...changes,
          currentPlan: currentPlan ?? '',
        },
      );
      if (sheet === null) return focusContent();
      // Closing restyles the whole page, so it waits a frame, in which the plans may arrive.
      requestAnimationFrame(() => {
        sheet.close();
        focusContent();
      });
    };
    if (people.every(({ needsNoCoverage }) => needsNoCoverage))
      return setFailure(t('Check “Needs coverage” for at least one person.'));
    if (currentPlan === '')
      return setFailure(t('Choose your current plan from the list, or select “I need a plan.”'));
    if (incomes === undefined)
      return setFailure(t('Enter what you earned so far, and your monthly income. Either can be 0.'));
    if ((jobOffer?.familyPremium ?? Infinity) < (jobOffer?.employeePremium ?? 0))
      return setFailure(
        t('The family’s price includes the employee, so it cannot be lower than the employee’s.'),
      );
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
        submit(event.currentTarget, chosen).catch((error) => setFailure(toReason(error)));
      }}
    >
      {failure === refusal && alert}
      <Options
        name="purpose"
        label={t('New or renewing')}
        texts={{ new: t('I need a plan'), renewing: t('I’m renewing') }}
        value={currentPlan === undefined ? 'new' : 'renewing'}
        onChange={(value) => setCurrentPlan(value === 'new' ? undefined : '')}
      />
      <Field class="place" for="place" label={t('ZIP code, city or county')}>
        <input
          id="place"
          required
          maxLength={200}
          autocomplete="postal-code"
          defaultValue={quotedPlace}
          onInput={({ currentTarget }) => {
            setPlace(currentTarget.value.trim());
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
              onChoose={setCurrentPlan}
            />
          )}
        </OnDemand>
      )}
      <fieldset>
        <legend>{t('How old is everyone?')}</legend>
        <small>{t('Everyone on your tax return, when coverage starts.')}</small>
        <div class="ages">
          {rows.map((draft, index) => (
            <AgeField
              key={index}
              draft={draft}
              index={index}
              isRequired={index === 0}
              onChange={change(index)}
            />
          ))}
        </div>
      </fieldset>
      <IncomeFields
        shopper={shopper}
        year={toYear(start)}
        isYearKnown={
          isSamePlace || found?.planYears.length === 1 || found?.planYears.includes(toYear(wanted)) === true
        }
      />
      {shopper.previousIncome !== undefined && currentPlan && (
        <Field for="previousIncome" label={t('Income the year before, if it was different')}>
          <IncomeInput id="previousIncome" name="previousIncome" amount={shopper.previousIncome} />
        </Field>
      )}
      <PastUse
        name="pastUse"
        label={t('Your doctor visits and prescriptions last year')}
        value={you.pastUse}
        onChange={(pastUse) => change(0)({ ...you, pastUse })}
      />
      <div>
        {readKind(query) !== 'small-group' && (
          <StartFields
            dates={{ start: dates.start, coverageEnds: dates.coverageEnds }}
            start={start}
            choices={listStarts(findToday(now), dates.coverageEnds).filter(hasPlans)}
            onChange={setDates}
          />
        )}
        <details class="fold" open={query.has('jobOffer')} onToggle={() => setAsksJob(true)}>
          <summary id="job">{t('Does a job offer health insurance to any of you?')}</summary>
          {asksJob && (
            <OnDemand load={load}>
              {({ JobOfferFields }) => <JobOfferFields drafts={drafts} offer={shopper.jobOffer} />}
            </OnDemand>
          )}
        </details>
        <details class="fold" open={query.has('drug')} onToggle={() => setAsksDrugs(true)}>
          <summary>{t('Add drugs you take')}</summary>
          {asksDrugs && (
            <OnDemand load={load}>
              {({ MyDrugs }) => (
                <MyDrugs
                  takers={rows.flatMap((each, index) =>
                    index > 0 && each.age === '' ? [] : { ...each, index },
                  )}
                  quote={quote}
                  onChange={(index, drugs) => change(index)({ ...(rows[index] ?? emptyPerson), drugs })}
                />
              )}
            </OnDemand>
          )}
        </details>
        <details class="fold" open={hasAnyFacts} onToggle={() => setAsksFacts(true)}>
          <summary>{t('Pregnancy, tobacco, immigration, job coverage')}</summary>
          {asksFacts && (
            <OnDemand load={load}>
              {({ PeopleFacts }) => (
                <PeopleFacts
                  drafts={rows}
                  asksRelationship={quote?.familyTier !== undefined && people.length > 1}
                  onChange={setDrafts}
                />
              )}
            </OnDemand>
          )}
          <HouseholdFacts shopper={shopper} minSize={Math.max(people.length, 1)} />
        </details>
      </div>
      {failure !== refusal && alert}
      <button type="submit" class="go">
        {t('See my plans')}
      </button>
      <div aria-live="polite">{choices.length > 0 && <Counties of={choices} />}</div>
    </form>
  );
}

/** Rows without an age are dropped, which shifts the employee's position. */
function readJobOffer(form: HTMLFormElement, drafts: readonly Draft[]): Shopper['jobOffer'] {
  const index = Number(new FormData(form).get('employee'));
  if (index < 0) return undefined;
  const position = drafts.slice(0, index).filter(({ age }) => age !== '').length;
  return toJobOffer(position, readIncome(form, 'employeePremium'), readIncome(form, 'familyPremium'));
}

/** Looks up a ZIP code while the rest of the form is filled in, which confirms it and tells the year. */
function useZipCode(text: string): Place | undefined {
  const zipCode = /^\d{5}$/.test(text) ? text : '';
  const found = useLoaded(async () => (zipCode === '' ? [] : await findPlaces(zipCode)), zipCode);
  return found.isOld ? undefined : found.value?.[0];
}

function HouseholdFacts({ shopper, minSize }: { readonly shopper: Shopper; readonly minSize: number }) {
  return (
    <>
      <Field for="householdSize" label={t('People on your tax return')}>
        <input
          id="householdSize"
          name="householdSize"
          type="number"
          min={minSize}
          max={50}
          aria-describedby="why-size"
          defaultValue={`${shopper.householdSize ?? ''}`}
        />
        <small id="why-size">
          {t('Needed only if your return includes people who are not listed above.')}
        </small>
      </Field>
      <label class="check">
        <input type="checkbox" name="hasExemption" defaultChecked={shopper.hasExemption} />
        {t('We have a hardship or affordability exemption, so show catastrophic plans')}
      </label>
    </>
  );
}

function Counties({ of: places }: { readonly of: readonly Place[] }) {
  return (
    <fieldset class="choices" ref={(element) => element?.scrollIntoView({ block: 'nearest' })}>
      <legend>{t('Which county do you live in?')}</legend>
      <small>{t('If yours is missing, enter your ZIP code or add your state.')}</small>
      {places.map(({ county, name, city }) => (
        <button key={county} type="submit" value={county}>
          {say.place(name)} {city !== undefined && <small>{city}</small>}
        </button>
      ))}
    </fieldset>
  );
}

/** The parameters to clear when the place changes. */
const resetOnNewPlace: Changes = { issuer: '', compare: '' };

/** The parameters to clear when the dates change, because the start determines the plan year. */
const resetOnNewDates: Changes = { planYear: '', compare: '' };

/** The parameters to clear after an invalid link, because the form has no fields for them. */
const resetOnInvalidLink: Changes = { ...noFilters, planYear: '' };
