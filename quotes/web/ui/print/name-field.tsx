import { Field } from '../../../../web/ui/field.tsx';

export function NameField(props: {
  readonly id: string;
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
}) {
  return (
    <Field for={props.id} label={props.label}>
      <input
        id={props.id}
        maxLength={100}
        autocomplete="off"
        value={props.value}
        onInput={({ currentTarget }) => props.onInput(currentTarget.value)}
      />
    </Field>
  );
}
