import { useState } from 'preact/hooks';

/** Reports its text when the user leaves it or presses Enter. A check that ends meanwhile does not erase what is typed. */
export function TextInput(props: {
  readonly label: string;
  readonly value: string;
  readonly onChange: (text: string) => void;
}) {
  const [typed, setTyped] = useState<{ readonly text: string; readonly replaces: string }>();
  if (typed !== undefined && typed.replaces !== props.value) setTyped(undefined);
  return (
    <input
      aria-label={props.label}
      autocomplete="off"
      value={typed?.text ?? props.value}
      onInput={({ currentTarget }) => setTyped({ text: currentTarget.value, replaces: props.value })}
      onChange={({ currentTarget }) => props.onChange(currentTarget.value.trim())}
    />
  );
}
