import { useState } from 'preact/hooks';
import type { Prescription, Quote } from '../../../../src/plan/types.ts';
import { useLoaded } from '../../../../web/api.ts';
import { t } from '../../../../web/language.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { defaultFills, maxDrugs, toCatalog } from '../../../rules/drugs/catalog.ts';
import { CountAndPrice, RemoveButton } from '../finder/entry-fields.tsx';
import { DrugSearch, loadDrugNames } from './drug-search.tsx';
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
  const taker = quoted.find(({ index }) => index === chosen) ?? quoted[0];
  const describe = ({ index, age }: Taker) => t('Person {number}, age {age}', { number: index + 1, age });
  const all = quoted.flatMap(({ drugs }) => drugs);
  const findPriced = (rxcui: string) => priced.find((each) => each.rxcui === rxcui);
  // After a reload, the form has only the codes.
  const lacksNames = all.some(({ rxcui }) => !names.has(rxcui) && !findPriced(rxcui));
  const catalog = useLoaded(
    async () => toCatalog(lacksNames ? await loadDrugNames() : undefined),
    `${lacksNames}`,
  );
  const toName = (rxcui: string) => {
    const known = findPriced(rxcui) ?? catalog.value?.drugs.get(rxcui);
    const isLoading = known === undefined && catalog.isOld && catalog.error === undefined;
    return names.get(rxcui) ?? (isLoading ? t('Loading…') : nameLabel(known ?? { rxcui }));
  };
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
  const { name, drug, onChange } = props;
  const { price, ...unpriced } = drug;
  return (
    <li class="drug">
      <details class="fold">
        <summary translate={false}>{name}</summary>
        <div class="entry">
          <CountAndPrice
            name={name}
            countLabel={t('Fills a year')}
            count={drug.fills ?? defaultFills}
            price={price}
            needsPrice={false}
            onCount={(fills) => onChange({ ...drug, fills })}
            onPrice={(price) => onChange(price === undefined ? unpriced : { ...drug, price })}
          />
          <small>
            {t(
              'The full price is what one fill costs without insurance; your pharmacy can tell you. Without it, we use a typical price.',
            )}
          </small>
        </div>
      </details>
      <RemoveButton name={name} onRemove={props.onRemove} />
    </li>
  );
}
