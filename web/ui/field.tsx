import type { ComponentChildren } from 'preact';

/** A control of a form, under its label. The children are the control, and any hints. */
export function Field(props: {
  /** The control's ID. */
  readonly for: string;
  readonly label: ComponentChildren;
  readonly class?: string;
  readonly children: ComponentChildren;
}) {
  return (
    <div class={props.class ? `field ${props.class}` : 'field'}>
      <label for={props.for}>{props.label}</label>
      {props.children}
    </div>
  );
}
