import type { ComponentChildren } from 'preact';
import { Icon, type IconName } from '../../../web/ui/icon.tsx';

/** Something to know or to act on. The first sentence of `text` is bold, so that it is read. */
export function Note(props: {
  readonly text?: string;
  readonly isWarning?: boolean;
  readonly icon?: IconName;
  readonly children?: ComponentChildren;
}) {
  const [first, ...rest] = props.text?.split(/(?<=[.?]) /) ?? [];
  return (
    <div class={props.isWarning ? 'callout warn' : 'callout'}>
      <Icon of={props.icon ?? (props.isWarning ? 'warn' : 'info')} />
      <div>
        {first && <b>{first}</b>} {rest.join(' ')} {props.children}
      </div>
    </div>
  );
}
