type On<Kind> = Kind & { readonly currentTarget: HTMLInputElement };

/** The handlers of a text box whose whole text is selected by the first click, so that typing replaces it. */
export const selectOnFocus = {
  onFocus: ({ currentTarget }: On<FocusEvent>) => currentTarget.select(),
  onMouseDown(event: On<MouseEvent>) {
    if (event.currentTarget === document.activeElement) return;
    // WebKit would place the caret after `onFocus`, which undoes the selection.
    event.preventDefault();
    event.currentTarget.focus({ preventScroll: true });
  },
};
