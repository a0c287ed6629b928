import type { ShopperPerson } from '../../address/shopper.ts';
import { t } from '../../messages/language.ts';

/** The age is text, because it may still be empty. */
export type Draft = Omit<ShopperPerson, 'age'> & { readonly age: string };

interface Props {
  readonly draft: Draft;
  readonly index: number;
  readonly onChange: (draft: Draft) => void;
}

const facts = [
  'needsNoCoverage',
  'relationship',
  'isPregnant',
  'usesTobacco',
  'isTribalMember',
  'getsNoCredit',
] as const;

export const hasFacts = (person: ShopperPerson): boolean => facts.some((name) => person[name]);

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
