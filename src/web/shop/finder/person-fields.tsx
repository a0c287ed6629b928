import { type Flag, relationships, type ShopperPerson } from '../../address/shopper.ts';
import { type Text, t } from '../../messages/language.ts';
import { relationshipTexts } from './summary.ts';

/** The age is text, because it may still be empty. */
export type Draft = Omit<ShopperPerson, 'age'> & { readonly age: string };

interface Props {
  readonly draft: Draft;
  readonly index: number;
  readonly onChange: (draft: Draft) => void;
}

const questions = [
  ['isPregnant', 'Is pregnant'],
  ['usesTobacco', 'Uses tobacco'],
  ['getsNoCredit', 'Can’t get a tax credit'],
  ['isTribalMember', 'Is a member of a federally recognized tribe or an Alaska Native shareholder'],
] as const satisfies readonly (readonly [Flag, Text])[];

const otherPlan = ['hasOtherPlan', 'Has another Marketplace plan'] as const;

export const hasFacts = (person: ShopperPerson): boolean =>
  Boolean(person.needsNoCoverage || person.relationship || questions.some(([flag]) => person[flag]));

export function AgeField(props: Props & { readonly isRequired: boolean }) {
  const { draft, index } = props;
  const isSpare = index > 0 && draft.age === '';
  return (
    <input
      id={`age-${index}`}
      class={isSpare ? 'spare' : undefined}
      type="number"
      inputMode="numeric"
      min={0}
      max={120}
      required={props.isRequired}
      aria-label={index === 0 ? t('Your age') : t('Age of person {number}', { number: index + 1 })}
      placeholder={isSpare ? t('+ Add person') : t('You')}
      value={draft.age}
      onInput={({ currentTarget }) => props.onChange({ ...draft, age: currentTarget.value })}
    />
  );
}

/** What changes the price of one person, besides the age. */
export function PersonFacts(props: Props & { readonly asksRelationship: boolean }) {
  const { draft, index, onChange } = props;
  const number = index + 1;
  const who = <span class="hide">{t('Person {number}:', { number })} </span>;
  const toggle = (flag: Flag) => () => onChange({ ...draft, [flag]: !draft[flag] });
  return (
    <fieldset class="person">
      <legend>{index === 0 ? t('You') : t('Person {number}, age {age}', { number, age: draft.age })}</legend>
      <label class="check">
        <input type="checkbox" checked={!draft.needsNoCoverage} onChange={toggle('needsNoCoverage')} />
        {who}
        {t('Needs coverage')}
      </label>
      {[...(draft.needsNoCoverage ? [otherPlan] : []), ...questions].map(([flag, text]) => (
        <label key={flag} class="check">
          <input type="checkbox" checked={draft[flag] === true} onChange={toggle(flag)} />
          {who}
          {t(text)}
        </label>
      ))}
      {(props.asksRelationship || draft.relationship !== undefined) && (
        <label class="relationship">
          {who}
          {t('On the policy as')}
          <select
            value={draft.relationship ?? ''}
            onChange={({ currentTarget }) =>
              onChange({ ...draft, relationship: relationships.find((name) => name === currentTarget.value) })
            }
          >
            <option value="">{t('Go by age')}</option>
            {relationships.map((name) => (
              <option key={name} value={name}>
                {t(relationshipTexts[name])}
              </option>
            ))}
          </select>
        </label>
      )}
    </fieldset>
  );
}
