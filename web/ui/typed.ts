/**
 * Returns the `ref` of an input that reports its text only when the user leaves it or presses Enter. With the attribute
 * `value`, any answer that arrives meanwhile would erase what is being typed. With this, only a new value does.
 */
export const showUnlessTyping =
  (value: string | number | null | undefined) => (input: HTMLInputElement | null) => {
    const text = `${value ?? ''}`;
    if (input === null || (input === document.activeElement && input.defaultValue === text)) return;
    input.defaultValue = text;
    input.value = text;
  };
