/** Returns a click handler that ignores the second tap of a double tap, which hits whatever has moved under the finger. */
export const onFirstTap =
  (act: () => void) =>
  ({ detail }: MouseEvent): void => {
    if (detail < 2) act();
  };
