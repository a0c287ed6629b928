import type { ComponentChildren } from 'preact';

/** Opens the sheet with this ID. */
export const openSheet = (id: string): void =>
  document.querySelector<HTMLDialogElement>(`dialog#${id}`)?.showModal();

/** Closes the sheet that contains the button that was pressed. */
export const closeSheet = (event: { readonly currentTarget: Element }): void =>
  event.currentTarget.closest('dialog')?.close();

interface Given {
  readonly id: string;
  readonly label: string;
  readonly children: ComponentChildren;
}

/** Opens above the page, and closes with Escape or a tap next to it. */
export function Sheet({ id, label, children }: Given) {
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: The browser closes a dialog on Escape.
    <dialog
      id={id}
      class="sheet card"
      aria-label={label}
      onClick={(event) => event.target === event.currentTarget && closeSheet(event)}
    >
      <div class={id}>{children}</div>
    </dialog>
  );
}
