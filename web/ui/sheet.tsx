import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../messages/language.ts';

/** Opens the sheet with this ID. */
export const openSheet = (id: string): void =>
  void document.querySelector(`dialog#${id}`)?.dispatchEvent(new Event('open'));

/** Closes the sheet that contains the control that was used. */
const closeSheet = (event: { readonly currentTarget: Element }): void =>
  event.currentTarget.closest('dialog')?.close();

interface Props {
  readonly id: string;
  readonly label: string;
  /** The text of the button that closes it. */
  readonly done?: string;
  /** Whether the close button is the primary action. */
  readonly isDoneNext?: boolean;
  readonly children: ComponentChildren;
}

/** Opens above the page, and closes with its button, Escape, or a tap next to it. */
export function Sheet({ id, label, done = t('Close'), isDoneNext, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  // A closed sheet has no content, which would slow down every change of the page.
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => dialog.current?.addEventListener('open', () => setOpen(true)), []);
  useLayoutEffect(() => {
    if (isOpen) dialog.current?.showModal();
  }, [isOpen]);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: The browser closes a dialog on Escape.
    <dialog
      id={id}
      ref={dialog}
      onClose={() => setOpen(false)}
      class="sheet card"
      aria-label={label}
      onClick={(event) => event.target === event.currentTarget && closeSheet(event)}
    >
      <div class={id}>
        {/* Focuses the heading rather than a field, so that the sheet opens at its top and without the on-screen keyboard. */}
        <h2 tabIndex={-1} autofocus>
          {label}
        </h2>
        {isOpen && children}
      </div>
      <p>
        <button class={isDoneNext ? 'go' : undefined} type="button" onClick={closeSheet}>
          {done}
        </button>
      </p>
    </dialog>
  );
}
