/** A few choices side by side, as radio buttons. */
export function Options<Value extends string>(props: {
  readonly name: string;
  readonly label: string;
  readonly texts: Readonly<Record<Value, string>>;
  readonly value: Value | undefined;
  readonly onChange: (value: Value) => void;
  /** For an optional question: a second tap takes the answer back. */
  readonly onClear?: () => void;
}) {
  return (
    <div class="options" role="radiogroup" aria-label={props.label}>
      {(Object.entries(props.texts) as [Value, string][]).map(([value, text]) => (
        <label key={value}>
          <input
            type="radio"
            name={props.name}
            value={value}
            checked={value === props.value}
            onClick={() => (value === props.value ? props.onClear?.() : props.onChange(value))}
          />
          {text}
        </label>
      ))}
    </div>
  );
}
