import { useLayoutEffect, useState } from 'preact/hooks';

/**
 * Returns the attributes of an input that reports its text only when the user leaves it or presses Enter. They keep what
 * is typed until `value` changes. Otherwise, an answer that arrives meanwhile would erase it.
 */
export function useTyped(value: string) {
  const [text, setText] = useState(value);
  useLayoutEffect(() => setText(value), [value]);
  return {
    value: text,
    onInput: (event: { readonly currentTarget: HTMLInputElement }) => setText(event.currentTarget.value),
  };
}
