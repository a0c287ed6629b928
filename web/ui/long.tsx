import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

const shownAtOnce = 100;

/** Shows the beginning of a list, and more of it on request: a page with thousands of plans would be slow. */
export function Long<Item>({
  of,
  children,
}: {
  readonly of: readonly Item[];
  readonly children: (item: Item, at: number) => ComponentChildren;
}) {
  const [shown, setShown] = useState(shownAtOnce);
  return (
    <>
      {of.slice(0, shown).map(children)}
      {of.length > shown && (
        <button type="button" onClick={() => setShown(shown + shownAtOnce)}>
          Show more ({of.length.toLocaleString('en-US')} in all)
        </button>
      )}
    </>
  );
}
