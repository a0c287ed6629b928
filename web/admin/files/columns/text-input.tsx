import { useTyped } from '../../../ui/typed.ts';

/** Reports its text when the user leaves it or presses Enter. */
export function TextInput(props: {
  readonly label: string;
  readonly value: string;
  readonly onChange: (text: string) => void;
}) {
  return (
    <input
      aria-label={props.label}
      autocomplete="off"
      {...useTyped(props.value)}
      onChange={({ currentTarget }) => props.onChange(currentTarget.value.trim())}
    />
  );
}
