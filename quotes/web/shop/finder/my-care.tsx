import type { Quote } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { careYearLabels, findCareYear } from '../../../rules/care/care-years.ts';
import { isCareYear, type Shopper, type ShopperPerson } from '../../address/shopper.ts';
import { MyDrugs } from '../drugs/my-drugs.tsx';
import { CareList } from './care-list.tsx';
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
        <CareList entries={entries} planYear={planYear} onChange={onChange} />
      </details>
    </div>
  );
}
