import { useState } from 'preact/hooks';
import type { Prescription, Quote } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/messages/language.ts';
import { readAmount, toAmountAttributes } from '../../../../web/ui/amount.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { defaultFills, maxDrugs } from '../../../rules/drugs/catalog.ts';
import { onFirstTap } from '../../ui/first-tap.ts';
import { DrugSearch } from './drug-search.tsx';
import { nameLabel } from './words.ts';

interface Taker {
  /** Their position in the household. */
  readonly index: number;
  readonly age: number | string;
  readonly drugs?: readonly Prescription[];
}

/** Names from the search, shown until a quote returns them. */
const names = new Map<string, string>();

/** Asks which drugs each person takes. */
export function MyDrugs(props: {
  readonly takers: readonly Taker[];
  readonly quote: Quote | undefined;
  readonly onChange: (index: number, drugs: readonly Prescription[]) => void;
}) {
  const { quote, onChange: change } = props;
  const quoted = props.takers.map(({ index, age, drugs = [] }) => ({ index, age, drugs }));
  const [chosen, setChosen] = useState<number>();
  const priced = (quote?.picks?.[0]?.item ?? quote?.items[0])?.drugs ?? [];
  const toName = (rxcui: string) =>
    names.get(rxcui) ?? nameLabel(priced.find((each) => each.rxcui === rxcui) ?? { rxcui });
  const taker = quoted.find(({ index }) => index === chosen) ?? quoted[0];
  const describe = ({ index, age }: Taker) => t('Person {number}, age {age}', { number: index + 1, age });
  const all = quoted.flatMap(({ drugs }) => drugs);
  return (
    <fieldset class="my-drugs" aria-label={t('Prescription drugs')}>
      {quoted.length > 1 && (
        <Field for="taker" label={t('Who takes it?')}>
          <select
            id="taker"
            value={taker?.index}
            onChange={({ currentTarget }) => setChosen(Number(currentTarget.value))}
          >
            {quoted.map((person) => (
              <option key={person.index} value={person.index}>
                {describe(person)}
              </option>
            ))}
          </select>
        </Field>
      )}
      {all.length >= maxDrugs ? (
        <p class="soft">{t('Remove one to add another')}</p>
      ) : (
        <DrugSearch
          onAdd={(rxcui, name) => {
            names.set(rxcui, name);
            if (taker?.drugs.every((each) => each.rxcui !== rxcui))
              change(taker.index, [...taker.drugs, { rxcui }]);
          }}
        />
      )}
      <ul>
        {quoted.flatMap((person) =>
          person.drugs.map((drug, at) => (
            <DrugEntry
              key={`${person.index} ${drug.rxcui}`}
              name={[toName(drug.rxcui), ...(quoted.length > 1 ? [describe(person)] : [])].join(' · ')}
              drug={drug}
              onChange={(changed) => change(person.index, person.drugs.with(at, changed))}
              onRemove={() => change(person.index, person.drugs.toSpliced(at, 1))}
            />
          )),
        )}
      </ul>
    </fieldset>
  );
}

function DrugEntry(props: {
  readonly name: string;
  readonly drug: Prescription;
  readonly onChange: (drug: Prescription) => void;
  readonly onRemove: () => void;
}) {
  const { name, drug } = props;
  const change = (property: 'fills' | 'price', input: HTMLInputElement) => {
    if (!input.reportValidity()) return;
    const { [property]: _, ...rest } = drug;
    const value = property === 'price' ? readAmount(input.value) : input.valueAsNumber;
    props.onChange(value === undefined ? rest : { ...rest, [property]: value });
  };
  return (
    <li class="drug">
      <details class="fold">
        <summary translate={false}>{name}</summary>
        <div class="entry">
          <label>
            <span class="hide">{name}: </span>
            {t('Fills a year')}
            <input
              type="number"
              required
              min={0}
              max={1_000}
              defaultValue={`${drug.fills ?? defaultFills}`}
              onChange={({ currentTarget }) => change('fills', currentTarget)}
            />
          </label>
          <label>
            <span class="hide">{name}: </span>
            {t('Full price, $')}
            <input
              {...toAmountAttributes()}
              placeholder={t('(optional)')}
              defaultValue={`${drug.price ?? ''}`}
              onChange={({ currentTarget }) => change('price', currentTarget)}
            />
          </label>
          <small>
            {t(
              'The full price is what one fill costs without insurance; your pharmacy can tell you. Without it, we use a typical price.',
            )}
          </small>
        </div>
      </details>
      <button type="button" class="plain" onClick={onFirstTap(props.onRemove)}>
        {t('Remove')}
        <span class="hide"> {name}</span>
      </button>
    </li>
  );
}
