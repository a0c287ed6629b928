import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../language.ts';
import { enterSheet } from '../navigation/sheet-entry.ts';
import { unfoldInvalid } from './unfold-invalid.ts';

/** Opens the sheet with this ID. */
export const openSheet = (id: string): void =>
  void document.querySelector(`dialog#${id}`)?.dispatchEvent(new Event('open'));

interface Props {
  readonly id: string;
  readonly label: string;
  /** The text of the button that closes it. */
  readonly done?: string;
  /** Whether the close button is the primary action. It then points to any field that is unfinished. */
  readonly isDoneNext?: boolean;
  readonly onDone?: () => void;
  readonly children: ComponentChildren;
}

/** Opens above the page, and closes with its button, Escape, Back, or a tap next to it. */
export function Sheet({ id, label, done = t('Close'), isDoneNext, onDone, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  // A closed sheet has no content, which would slow down every change of the page.
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => dialog.current?.addEventListener('open', () => setOpen(true)), []);
  useLayoutEffect(() => {
    if (!isOpen) return;
    dialog.current?.showModal();
    return enterSheet(() => dialog.current?.close());
  }, [isOpen]);
  const finish = () => {
    const fields = [...(dialog.current?.querySelectorAll('input') ?? [])];
    if (isDoneNext && !fields.every((field) => field.reportValidity())) return;
    onDone?.();
    dialog.current?.close();
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: The browser closes a dialog on Escape.
    <dialog
      id={id}
      ref={dialog}
      onClose={() => setOpen(false)}
      class="sheet card"
      aria-label={label}
      // A second tap on the button that opens it must not close it again.
      onClick={({ target, currentTarget, detail }) =>
        target === currentTarget && detail < 2 && currentTarget.close()
      }
      onInvalidCapture={unfoldInvalid}
    >
      <div class={id}>
        {/* Focuses the heading rather than a field, so that the sheet opens at its top and without the on-screen keyboard. */}
        <h2 tabIndex={-1} autofocus>
          {label}
        </h2>
        {isOpen && children}
      </div>
      <p>
        <button class={isDoneNext ? 'go' : undefined} type="button" onClick={finish}>
          {done}
        </button>
      </p>
    </dialog>
  );
}
