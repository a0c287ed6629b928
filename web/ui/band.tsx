import type { ComponentChildren } from 'preact';

/** What a view says first: two sentences that follow from its figures. */
export interface Headline {
  readonly title: string;
  readonly text?: string | undefined;
}

/** The banner below the header, with a view's headline. A `.card` or an `.overlap` right after it overlaps its bottom edge. */
export function Band(
  props: Headline & {
    /** Goes above the title. */
    readonly lead?: ComponentChildren;
    /** Keeps the browser from translating a title that is a plan's name. */
    readonly isName?: boolean;
    readonly children?: ComponentChildren;
  },
) {
  return (
    <div class="band">
      {props.lead}
      <h1 translate={!props.isName}>{props.title}</h1>
      {props.text !== undefined && (
        <p>
          <Amounts of={props.text} />
        </p>
      )}
      {props.children}
    </div>
  );
}

/** A text with its dollar amounts in bold, so that messages need no markup. */
export function Amounts({ of: text }: { readonly of: string }) {
  return <>{text.split(/(\$[\d,.]*\d)/).map((part, at) => (at % 2 === 0 ? part : <b key={at}>{part}</b>))}</>;
}
