import type { ComponentChildren } from 'preact';
import { Dropdown } from '../console/dropdown.tsx';

/** A filter that shows its title or, once something is chosen, the first choice. */
export function Chip(props: {
  readonly title: string;
  readonly chosen: readonly string[];
  /** Whether the choice names the filter itself, and has an amount that must not be cut off. */
  readonly isWhole?: boolean;
  readonly children: ComponentChildren;
}) {
  const [first, ...others] = props.chosen;
  const label =
    first === undefined || props.isWhole ? (
      (first ?? props.title)
    ) : (
      <>
        <span class="hide">{props.title}: </span>
        <span class="first-value">{first}</span>
        {others.length > 0 && ` +${others.length}`}
      </>
    );
  return (
    <Dropdown label={label} class={first === undefined ? 'chip' : 'chip on'}>
      {props.children}
    </Dropdown>
  );
}
