import { useState } from 'preact/hooks';
import { careYears, defaultPrices, findDefaultPrice } from '../../plan/care-years.ts';
import { findNamedServices, namedServices, toServiceName } from '../../plan/service-words.ts';
import type { Care, Quote } from '../../plan/types.ts';
import { changeShopper, isCareYear, type Person, type Shopper } from './shopper.ts';

/** The most services that a quote shows. */
const maxServices = 20;

const toLabel = (care: Person['care']): string =>
  typeof care === 'string' ? careYears[care].label : 'My own list';

/** Says which care the yearly cost assumes for the people in a quote. */
export function describeCare({ people }: Shopper, quote: Quote): string {
  const quoted = people.filter((_, index) => quote.people[index]?.isQuoted);
  return [...new Set(quoted.map(({ care }) => toLabel(care)))].join(', ');
}

/** Asks what care people expect, and which services each plan should show. */
export function MyCare({ shopper, quote }: { readonly shopper: Shopper; readonly quote: Quote }) {
  const { people } = shopper;
  return (
    <details class="care card">
      <summary>
        <b>My care:</b> {describeCare(shopper, quote)} <small>Change it, or add a service to compare</small>
      </summary>
      {people.map(
        (person, index) =>
          quote.people[index]?.isQuoted && (
            <PersonCare
              key={index}
              id={`care-${index}`}
              label={index === 0 ? 'Care that you expect' : `Care for person ${index + 1}, age ${person.age}`}
              care={person.care}
              onChange={(care) =>
                changeShopper(
                  { ...shopper, people: people.with(index, { ...person, care }) },
                  { sort: 'yearlyCost' },
                )
              }
            />
          ),
      )}
      <Services codes={shopper.services} onChange={(services) => changeShopper({ ...shopper, services })} />
    </details>
  );
}

function PersonCare(given: {
  readonly id: string;
  readonly label: string;
  readonly care: Person['care'];
  readonly onChange: (care: Person['care']) => void;
}) {
  const { id, care, onChange } = given;
  const entries = typeof care === 'string' ? careYears[care].care : care;
  return (
    <div>
      <div class="field">
        <label for={id}>{given.label}</label>
        <select
          id={id}
          value={typeof care === 'string' ? care : 'own'}
          onChange={({ currentTarget: { value } }) => onChange(isCareYear(value) ? value : entries)}
        >
          {Object.entries(careYears).map(([name, { label }]) => (
            <option key={name} value={name}>
              {label}
            </option>
          ))}
          <option value="own">My own list</option>
        </select>
      </div>
      <details open={typeof care !== 'string'}>
        <summary>See or edit the list</summary>
        <ul>
          {entries.map((entry, index) => (
            <CareEntry
              key={`${index} ${entry.service}`}
              entry={entry}
              onChange={(changed) => onChange(entries.with(index, changed))}
              onRemove={() => onChange(entries.toSpliced(index, 1))}
            />
          ))}
        </ul>
        <NewCare onAdd={(entry) => onChange([...entries, entry])} />
      </details>
    </div>
  );
}

const countRange = { type: 'number', required: true, min: 0, max: 1_000 } as const;
const priceRange = { type: 'number', required: true, min: 0, max: 10_000_000, step: 0.01 } as const;

function CareEntry(given: {
  readonly entry: Care;
  readonly onChange: (entry: Care) => void;
  readonly onRemove: () => void;
}) {
  const { service, count = 1, price = findDefaultPrice(service) } = given.entry;
  const name = defaultPrices.find((each) => each.service === service)?.name ?? toServiceName(service);
  const change = (property: 'count' | 'price', input: HTMLInputElement) => {
    if (input.reportValidity()) given.onChange({ ...given.entry, [property]: input.valueAsNumber });
  };
  return (
    <li class="entry">
      <span>{name}</span>
      <label>
        <span class="hide">{name}: </span>Times a year
        <input
          {...countRange}
          value={count}
          onChange={({ currentTarget }) => change('count', currentTarget)}
        />
      </label>
      <label>
        <span class="hide">{name}: </span>Full price, $
        <input
          {...priceRange}
          value={price}
          onChange={({ currentTarget }) => change('price', currentTarget)}
        />
      </label>
      <button type="button" class="plain" onClick={given.onRemove}>
        Remove<span class="hide"> {name}</span>
      </button>
    </li>
  );
}

function NewCare({ onAdd }: { readonly onAdd: (entry: Care) => void }) {
  const [service, setService] = useState('');
  return (
    <form
      class="entry"
      onSubmit={(event) => {
        event.preventDefault();
        const data = new FormData(event.currentTarget);
        onAdd({ service, count: Number(data.get('count')), price: Number(data.get('price')) });
        event.currentTarget.reset();
        setService('');
      }}
    >
      <label>
        More care
        <select required value={service} onChange={({ currentTarget }) => setService(currentTarget.value)}>
          <option value="">Choose a service</option>
          {namedServices.map(({ code, name }) => (
            <option key={code} value={code}>
              {name}
            </option>
          ))}
        </select>
      </label>
      <label>
        Times a year
        <input {...countRange} name="count" defaultValue="1" />
      </label>
      <label>
        Full price, $
        <input
          key={service}
          {...priceRange}
          name="price"
          defaultValue={`${findDefaultPrice(service) ?? ''}`}
        />
      </label>
      <button type="submit">Add</button>
    </form>
  );
}

/** Finds services in the page itself, so that no server learns what somebody looks for. */
function Services({
  codes,
  onChange,
}: {
  readonly codes: readonly string[];
  readonly onChange: (codes: readonly string[]) => void;
}) {
  const [text, setText] = useState('');
  const found = findNamedServices(text).slice(0, 6);
  const add = (code: string) => {
    onChange([...new Set([...codes, code])].slice(-maxServices));
    setText('');
    document.getElementById('service')?.focus();
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (found[0] !== undefined) add(found[0].code);
      }}
    >
      <div class="field">
        <label for="service">Show what a service costs in each plan</label>
        <input
          id="service"
          type="search"
          autocomplete="off"
          placeholder="Therapist, MRI, urgent care"
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
      </div>
      <p class="row" aria-live="polite">
        {found.map(({ code, name }) => (
          <button key={code} type="button" class="chip" onClick={() => add(code)}>
            Add {name}
          </button>
        ))}
        {found.length === 0 &&
          text.trim() !== '' &&
          `We found no service called “${text.trim()}”. For a drug, check the plan’s drug list (formulary). For a doctor or hospital, check its provider directory.`}
      </p>
      <p class="row">
        {codes.map((code) => (
          <button
            key={code}
            type="button"
            class="chip"
            onClick={() => onChange(codes.filter((each) => each !== code))}
          >
            <span class="hide">Hide </span>
            {toServiceName(code)} <span aria-hidden="true">×</span>
          </button>
        ))}
      </p>
    </form>
  );
}
