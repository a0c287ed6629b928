import { useState } from 'preact/hooks';
import type { components } from '../../routes/generated/types.ts';
import { client, take, toReason } from '../api.ts';
import { focusContent, type Query } from '../location.ts';
import {
  changeShopper,
  defaultCare,
  hasPlace,
  incomePattern,
  type Person,
  readShopper,
  toIncome,
  toNumber,
} from './shopper.ts';

type Place = components['schemas']['Place'];
/** The age is text, because it may still be empty. */
type Draft = Omit<Person, 'age'> & { readonly age: string };

const maxPeople = 20;
const nobody: Draft = {
  age: '',
  usesTobacco: false,
  isTribalMember: false,
  hasNoProgram: false,
  care: defaultCare,
};

/** Asks where people live, who they are and what they earn. */
export function HouseholdForm(given: {
  readonly query: URLSearchParams;
  /** The present place, in words. */
  readonly place: string;
  readonly onDone: () => void;
}) {
  const shopper = readShopper(given.query);
  const known = hasPlace(given.query) || given.query.has('age') ? shopper.people : [];
  const [drafts, setDrafts] = useState<readonly Draft[]>(
    known.map((each) => ({ ...each, age: `${each.age}` })),
  );
  const [choices, setChoices] = useState<readonly Place[]>([]);
  const [failure, setFailure] = useState('');
  const people = drafts.filter(({ age }) => age !== '').map((each) => ({ ...each, age: Number(each.age) }));
  // There is always an empty row, so that adding a person takes no click.
  const rows = drafts.at(-1)?.age === '' || drafts.length >= maxPeople ? drafts : [...drafts, nobody];

  const submit = async (form: HTMLFormElement, chosen: Place | undefined) => {
    const data = new FormData(form);
    const read = (name: string) => `${data.get(name) ?? ''}`.trim();
    const finish = (place: Query) => {
      const income = toIncome(read('income'));
      changeShopper({ ...shopper, people, income, householdSize: toNumber(read('householdSize')) }, place);
      given.onDone();
      focusContent();
    };
    const text = read('place');
    if (chosen !== undefined)
      return finish({ ...elsewhere, county: chosen.county, zipCode: chosen.zipCode ?? '' });
    if (text !== '' && text === given.place) return finish({});
    const places = text === '' ? [] : await findPlaces(text);
    const [first] = places;
    if (first === undefined)
      return setFailure(`We cannot find “${text}”. Enter a ZIP code, or a city and state.`);
    if (places.length > 1) return setChoices(places);
    // For a ZIP code alone, the quote says whether it has assumed the county.
    finish({ ...elsewhere, county: first.zipCode ? '' : first.county, zipCode: first.zipCode ?? '' });
  };

  return (
    <form
      class="household card"
      aria-label="Your household"
      onSubmit={(event) => {
        event.preventDefault();
        setFailure('');
        const chosen = choices.find(({ county }) => county === event.submitter?.getAttribute('value'));
        submit(event.currentTarget, chosen).catch((error) => setFailure(toReason(error)));
      }}
    >
      <div class="field">
        <label for="place">ZIP code, city or county</label>
        <input
          id="place"
          name="place"
          required
          maxLength={200}
          autocomplete="postal-code"
          defaultValue={given.place}
          onInput={() => setChoices([])}
        />
      </div>
      <fieldset>
        <legend>Who is in your household?</legend>
        <small>
          Enter everyone’s age on the first day of coverage. A new line appears for the next person.
        </small>
        {rows.map((draft, index) => (
          <PersonRow
            key={index}
            draft={draft}
            index={index}
            isRequired={index === 0 && people.length === 0}
            onChange={(changed) => setDrafts(rows.with(index, changed))}
          />
        ))}
      </fieldset>
      <div class="field">
        <label for="income">
          Yearly household income <small>(optional)</small>
        </label>
        <input
          id="income"
          name="income"
          inputMode="decimal"
          autocomplete="off"
          pattern={incomePattern}
          title="An amount in dollars, such as 38,000"
          aria-describedby="why-income"
          defaultValue={
            shopper.income?.toLocaleString('en-US', { minimumFractionDigits: shopper.income % 1 ? 2 : 0 }) ??
            ''
          }
        />
        <small id="why-income">
          Most people get a tax credit that lowers their premium. Enter your expected income for the coverage
          year, before taxes. We do not store it.
        </small>
      </div>
      <details open={shopper.householdSize !== undefined || known.some((each) => each.isTribalMember)}>
        <summary>More about your household</summary>
        <div class="field">
          <label for="householdSize">People on your tax return</label>
          <input
            id="householdSize"
            name="householdSize"
            type="number"
            min={Math.max(people.length, 1)}
            max={50}
            aria-describedby="why-size"
            defaultValue={`${shopper.householdSize ?? ''}`}
          />
          <small id="why-size">Needed only if your return includes people who are not listed above.</small>
        </div>
        {rows.map(
          (draft, index) =>
            draft.age !== '' && (
              <label key={index} class="check">
                <input
                  type="checkbox"
                  checked={draft.isTribalMember}
                  onChange={() =>
                    setDrafts(rows.with(index, { ...draft, isTribalMember: !draft.isTribalMember }))
                  }
                />
                Person {index + 1} is a member of a federally recognized tribe or an Alaska Native shareholder
              </label>
            ),
        )}
      </details>
      {failure !== '' && (
        <p role="alert" class="note part">
          {failure}
        </p>
      )}
      <button type="submit" class="go">
        See plans
      </button>
      <div aria-live="polite">
        {choices.length > 0 && (
          <fieldset class="choices">
            <legend>Which county do you live in?</legend>
            <small>If yours is missing, enter your ZIP code or add your state.</small>
            {choices.map(({ county, name, city }) => (
              <button key={county} type="submit" value={county}>
                {name} {city !== undefined && <small>{city}</small>}
              </button>
            ))}
          </fieldset>
        )}
      </div>
    </form>
  );
}

/** What does not carry over to another place. */
const elsewhere: Query = { issuer: '', compare: '', currentPlan: '' };

/** Returns the counties that a text most likely means. */
export async function findPlaces(q: string): Promise<readonly Place[]> {
  const { items } = await take(client.GET('/v1/places', { params: { query: { q } } }));
  // Five digits may also be the code of a county, which shoppers do not know.
  const byZipCode = items.filter(({ zipCode }) => zipCode !== undefined);
  if (byZipCode.length > 0) return byZipCode;
  const withPlans = items.filter(({ planYears }) => planYears.length > 0);
  return withPlans.length > 0 ? withPlans : items;
}

function PersonRow(given: {
  readonly draft: Draft;
  readonly index: number;
  readonly isRequired: boolean;
  readonly onChange: (draft: Draft) => void;
}) {
  const { draft, index, onChange } = given;
  return (
    <div class="person">
      <label for={`age-${index}`}>{index === 0 ? 'Your age' : `Age of person ${index + 1}`}</label>
      <input
        id={`age-${index}`}
        type="number"
        min={0}
        max={120}
        required={given.isRequired}
        placeholder={index === 0 ? '' : 'Add'}
        value={draft.age}
        onInput={({ currentTarget }) => onChange({ ...draft, age: currentTarget.value })}
      />
      {draft.age !== '' && (
        <label class="check">
          <input
            type="checkbox"
            checked={draft.usesTobacco}
            onChange={() => onChange({ ...draft, usesTobacco: !draft.usesTobacco })}
          />
          <span class="hide">Person {index + 1}: </span>Uses tobacco
        </label>
      )}
    </div>
  );
}
