import type { ComponentChildren } from 'preact';

/** A view of the console: a band with its title, and cards that overlap the band. `console.css` styles what is inside. */
export function ConsolePage(props: {
  readonly title: string;
  readonly text?: ComponentChildren;
  /** Whether the title and the text change by themselves, so that screen readers should announce them. */
  readonly isLive?: boolean;
  /** Goes before the title. */
  readonly sign?: ComponentChildren;
  /** Go to the right end of the band. */
  readonly actions?: ComponentChildren;
  readonly children: ComponentChildren;
}) {
  return (
    <div class="console">
      <div class="band">
        {props.sign}
        <div class="headline" role={props.isLive ? 'status' : undefined}>
          <h1>{props.title}</h1>
          <p>{props.text}</p>
        </div>
        {props.actions !== undefined && <div class="row">{props.actions}</div>}
      </div>
      <div class="cards">{props.children}</div>
    </div>
  );
}
