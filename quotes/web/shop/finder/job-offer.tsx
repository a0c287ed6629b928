import { t } from '../../../../web/language.ts';
import { Field } from '../../../../web/ui/field.tsx';
import type { Answering } from './answers.ts';
import { AmountInput } from './income.tsx';

const workingAge = 16;

/** Asks whose job offers health insurance, and at what price. */
export function JobOfferFields(props: Answering) {
  const { drafts } = props.answers;
  const employee = drafts.findIndex(({ hasJobOffer }) => hasJobOffer);
  const setEmployee = (index: number) =>
    props.onChange({ drafts: drafts.map((draft, at) => ({ ...draft, hasJobOffer: at === index })) });
  const people = drafts.flatMap(({ age }, index) => (index === 0 || age !== '' ? { age, index } : []));
  const workers = people.filter(
    ({ age, index }) => age === '' || Number(age) >= workingAge || index === employee,
  );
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
            checked={index === employee}
            onChange={() => setEmployee(index)}
          />
          {toText(index, age)}
        </label>
      ))}
      {employee >= 0 && (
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
              <AmountInput {...props} name={name} describedBy="which-price" />
            </Field>
          ))}
        </>
      )}
    </fieldset>
  );
}
