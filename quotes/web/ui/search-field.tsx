import type { InputHTMLAttributes } from 'preact';
import { Field } from '../../../web/ui/field.tsx';

type Attributes = Pick<InputHTMLAttributes, 'maxLength' | 'onFocus' | 'placeholder' | 'spellcheck'>;

/** A labeled field that reports its text with every key. */
export function SearchField(
  props: Attributes & {
    readonly id: string;
    readonly label: string;
    readonly value: string;
    /** Keeps a form from going on while a text is typed but nothing is chosen, and says this. */
    readonly unfinished?: string;
    readonly onInput: (text: string) => void;
  },
) {
  const { label, onInput, unfinished = '', ...attributes } = props;
  return (
    <Field for={props.id} label={label}>
      <input
        {...attributes}
        ref={(input) => input?.setCustomValidity(props.value.trim() === '' ? '' : unfinished)}
        type="search"
        autocomplete="off"
        onInput={({ currentTarget }) => onInput(currentTarget.value)}
      />
    </Field>
  );
}
