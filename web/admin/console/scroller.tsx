import type { ComponentChildren } from 'preact';

/** Lets a narrow window scroll a wide table sideways, also with the keyboard. */
export function Scroller(props: { readonly label: string; readonly children: ComponentChildren }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: only a focused element scrolls with the arrow keys
    <section class="scroller" aria-label={props.label} tabIndex={0}>
      {props.children}
    </section>
  );
}
