import { useState } from 'preact/hooks';
import type { Shopper } from '../../address/shopper.ts';
import { t } from '../../messages/language.ts';
import { Field } from '../../ui/field.tsx';
import { IncomeInput } from './income.tsx';
import type { Draft } from './person-fields.tsx';

const workingAge = 16;

/** Asks whose job offers health insurance, and at what price. The household's form reads the answers. */
export function JobOfferFields(props: {
  readonly drafts: readonly Draft[];
  readonly offer: Shopper['jobOffer'];
}) {
  const { drafts, offer } = props;
  const [employee, setEmployee] = useState(offer?.employee ?? -1);
  const people = drafts.flatMap(({ age }, index) => (index === 0 || age !== '' ? { age, index } : []));
  const workers = people.filter(
    ({ age, index }) => age === '' || Number(age) >= workingAge || index === employee,
  );
  const chosen = people.some(({ index }) => index === employee) ? employee : -1;
  const toText = (index: number, age: string) =>
    index < 0
      ? t('No')
      : index === 0
        ? t('Yes, my job')
        : t('Yes, the job of person {number}, age {age}', { number: index + 1, age });
  return (
    <fieldset class="job" aria-labelledby="job">
      {[{ age: '', index: -1 }, ...workers].map(({ age, index }) => (
        <label key={index} class="check">
          <input
            type="radio"
            name="employee"
            value={index}
            checked={index === chosen}
            onChange={() => setEmployee(index)}
          />
          {toText(index, age)}
        </label>
      ))}
      {chosen >= 0 && (
        <>
          <small id="which-price">
            {t('Enter what you would pay for the job’s cheapest plan. If you don’t know, leave it empty.')}
          </small>
          {(['employeePremium', 'familyPremium'] as const).slice(0, people.length).map((name) => (
            <Field
              key={name}
              for={name}
              label={
                name === 'employeePremium'
                  ? t('Monthly price for the employee alone')
                  : t('Monthly price for the whole family')
              }
            >
              <IncomeInput id={name} name={name} amount={offer?.[name]} describedBy="which-price" />
            </Field>
          ))}
        </>
      )}
    </fieldset>
  );
}
