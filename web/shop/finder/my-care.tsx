import { useState } from 'preact/hooks';
import { careYearLabels, findCareYear, findDefaultPrice } from '../../../insurance/rules/care/care-years.ts';
import type { Care, Quote } from '../../../src/plan/types.ts';
import { isCareYear, type Shopper, type ShopperPerson } from '../../address/shopper.ts';
import { say, t, toServiceName } from '../../messages/language.ts';
import { readAmount, toAmountAttributes } from '../../ui/amount.ts';
import { Field } from '../../ui/field.tsx';
import { MyDrugs } from '../drugs/my-drugs.tsx';
import { changeShopper } from './change-shopper.ts';
import { PastUse } from './past-use.tsx';
import { ServiceSearch } from './service-search.tsx';

/** Asks which drugs people take, what care they expect, and which services each plan should show. */
export function MyCare({ shopper, quote }: { readonly shopper: Shopper; readonly quote: Quote }) {
  const { people } = shopper;
  const quoted = people.flatMap((person, index) =>
    quote.people[index]?.isQuoted ? { ...person, index } : [],
  );
  const change = (index: number, changes: Partial<ShopperPerson>) =>
    changeShopper({
      ...shopper,
      people: people.map((each, at) => (at === index ? { ...each, ...changes } : each)),
    });
  return (
    <div class="stack">
      <MyDrugs takers={quoted} quote={quote} onChange={(index, drugs) => change(index, { drugs })} />
      {quoted.map(({ index, age, pastUse, care }) => {
        const values = { number: index + 1, age };
        return (
          <div key={index} class="own-care">
            <PastUse
              name={`use-${index}`}
              label={
                index === 0
                  ? t('Your doctor visits and prescriptions last year')
                  : t('Last year’s visits and prescriptions of person {number}, age {age}', values)
              }
              value={pastUse}
              onChange={(pastUse) => change(index, { pastUse })}
            />
            <PersonCare
              id={`care-${index}`}
              label={
                index === 0 ? t('Care that you expect') : t('Care for person {number}, age {age}', values)
              }
              care={care}
              planYear={quote.planYear}
              onChange={(care) => change(index, { care })}
            />
          </div>
        );
      })}
      <ServiceSearch
        codes={shopper.services}
        onChange={(services) => changeShopper({ ...shopper, services })}
      />
    </div>
  );
}

function PersonCare(props: {
  readonly id: string;
  readonly label: string;
  readonly care: ShopperPerson['care'];
  readonly planYear: number;
  readonly onChange: (care: ShopperPerson['care']) => void;
}) {
  const { id, care, planYear, onChange } = props;
  const entries = typeof care === 'string' ? findCareYear(care, planYear) : care;
  const isOwn = typeof care !== 'string' && care.length > 0;
  return (
    <div>
      <Field for={id} label={props.label}>
        <select
          id={id}
          value={typeof care === 'string' ? care : isOwn ? 'own' : ''}
          onChange={({ currentTarget: { value } }) =>
            onChange(isCareYear(value) ? value : value === 'own' ? entries : [])
          }
        >
          <option value="">{t('Nothing in particular')}</option>
          {Object.entries(careYearLabels).map(([name, label]) => (
            <option key={name} value={name}>
              {t(label)}
            </option>
          ))}
          {isOwn && <option value="own">{t('My own list of care')}</option>}
        </select>
      </Field>
      <details class="fold" open={isOwn}>
        <summary>{entries.length === 0 ? t('List my own care') : t('See or edit the list')}</summary>
        <ul>
          {entries.map((entry, index) => (
            <CareEntry
              key={`${index} ${entry.service}`}
              entry={entry}
              planYear={planYear}
              onChange={(changed) => onChange(entries.with(index, changed))}
              onRemove={() => onChange(entries.toSpliced(index, 1))}
            />
          ))}
        </ul>
        <NewCare planYear={planYear} onAdd={(entry) => onChange([...entries, entry])} />
      </details>
    </div>
  );
}

const countRange = { type: 'number', required: true, min: 0, max: 1_000 } as const;

function CareEntry(props: {
  readonly entry: Care;
  readonly planYear: number;
  readonly onChange: (entry: Care) => void;
  readonly onRemove: () => void;
}) {
  const { service, count = 1, price = findDefaultPrice(service, props.planYear) } = props.entry;
  const name =
    service === 'insulin' ? t('Insulin, priced as a preferred brand drug') : toServiceName(service);
  const change = (property: 'count' | 'price', input: HTMLInputElement) => {
    const value = property === 'price' ? readAmount(input.value) : input.valueAsNumber;
    if (input.reportValidity()) props.onChange({ ...props.entry, [property]: value });
  };
  return (
    <li class="entry">
      <span>{name}</span>
      <label>
        <span class="hide">{name}: </span>
        {t('Times a year')}
        <input
          {...countRange}
          value={count}
          onChange={({ currentTarget }) => change('count', currentTarget)}
        />
      </label>
      <label>
        <span class="hide">{name}: </span>
        {t('Full price, $')}
        <input
          {...toAmountAttributes()}
          required
          value={price}
          onChange={({ currentTarget }) => change('price', currentTarget)}
        />
      </label>
      <button type="button" class="plain" onClick={props.onRemove}>
        {t('Remove')}
        <span class="hide"> {name}</span>
      </button>
    </li>
  );
}

function NewCare({ planYear, onAdd }: { readonly planYear: number; readonly onAdd: (entry: Care) => void }) {
  const [service, setService] = useState('');
  return (
    <form
      class="entry"
      onSubmit={(event) => {
        event.preventDefault();
        const data = new FormData(event.currentTarget);
        onAdd({
          service,
          count: Number(data.get('count')),
          price: Number(readAmount(`${data.get('price')}`)),
        });
        event.currentTarget.reset();
        setService('');
      }}
    >
      <label>
        {t('More care')}
        <select required value={service} onChange={({ currentTarget }) => setService(currentTarget.value)}>
          <option value="">{t('Choose a service')}</option>
          {say.services.map(({ code, name }) => (
            <option key={code} value={code}>
              {name}
            </option>
          ))}
        </select>
      </label>
      <label>
        {t('Times a year')}
        <input {...countRange} name="count" defaultValue="1" />
      </label>
      <label>
        {t('Full price, $')}
        <input
          key={service}
          {...toAmountAttributes()}
          required
          name="price"
          defaultValue={`${findDefaultPrice(service, planYear) ?? ''}`}
        />
      </label>
      <button type="submit">{t('Add')}</button>
    </form>
  );
}
