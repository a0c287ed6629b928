import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { ChangeLine } from '../../src/plan/rates/describe.ts';
import type { Changes } from '../address/query.ts';
import type { Loading } from '../api.ts';
import { t } from '../language.ts';
import { toHref } from '../navigation/location.ts';
import { siteName } from '../site.ts';
import { toLevelName, toVariantLabel } from './levels.ts';
import { Slow } from './slow.tsx';

/** A link to another state of the page. */
export function Link(props: {
  readonly to: Changes;
  readonly class?: string;
  readonly children: ComponentChildren;
}) {
  return (
    <a href={toHref(props.to)} class={props.class}>
      {props.children}
    </a>
  );
}

/** A link to another site. It opens in a new tab, so that the quote stays. */
export function OutLink(props: {
  readonly href: string;
  readonly class?: string;
  readonly children: ComponentChildren;
}) {
  return <a {...props} rel="noreferrer" target="_blank" />;
}

/** Shows what was loaded, or why it was not. An earlier value stays meanwhile, dimmed if it takes long. */
export function Loaded<Value>(props: {
  readonly of: Loading<Value>;
  readonly children: (value: Value) => ComponentChildren;
}) {
  const { value, error, isOld } = props.of;
  return (
    <>
      <Failure of={props.of} />
      {isOld && error === undefined && <Slow />}
      {value === undefined && error === undefined && <p class="soft">{t('Loading…')}</p>}
      {value !== undefined && <div aria-busy={isOld}>{props.children(value)}</div>}
    </>
  );
}

export function Failure({ of: { error, retry } }: { readonly of: Loading<unknown> }) {
  if (error === undefined) return null;
  return (
    <p role="alert" class="card note part row failure">
      {error}
      <button type="button" class="push" onClick={retry}>
        {t('Try again')}
      </button>
    </p>
  );
}

/** Names the view in the title of the window, and so in the history and in bookmarks. */
export function useTitle(title: string): void {
  // An ordinary effect would leave the old title over the new content for a frame.
  useLayoutEffect(() => {
    document.title = `${title} – ${siteName}`;
  }, [title]);
}

const levels = ['bronze', 'silver', 'gold', 'platinum'];

/** A metal level by its name, a number of bars and a color, and the variant unless it is the usual one. */
export function Metal(props: { readonly level: string | undefined; readonly variant?: string | undefined }) {
  const { level } = props;
  const label = toVariantLabel(props.variant);
  if (level === 'Silver' && label?.startsWith(toLevelName(level)))
    return <Level level={level} text={label} />;
  return (
    <>
      {level !== undefined && <Level level={level} text={toLevelName(level)} />}
      {label !== undefined && <span class="metal other">{label}</span>}
    </>
  );
}

function Level({ level, text }: { readonly level: string; readonly text: string }) {
  const at = levels.findIndex((name) => level.toLowerCase().endsWith(name));
  if (at < 0) return <span class="metal other">{text}</span>;
  return (
    <span class={`metal ${levels[at]}`}>
      <svg viewBox="0 0 24 12" aria-hidden="true">
        {levels.map((name, bar) => (
          <rect key={name} class={bar <= at ? 'on' : ''} x={1 + 6 * bar} y="1" width="4" height="10" rx="1" />
        ))}
      </svg>
      {text}
    </span>
  );
}

/** Made on first use, because that is slow and the first screen needs none. */
let premiums: Intl.NumberFormat | undefined;

/** A premium, always with cents, so that those in a column line up. */
export function toPremium(amount: number): string {
  premiums ??= new Intl.NumberFormat('en-US', { style: 'currency', currency: 'USD' });
  return premiums.format(amount);
}

export const showAmount = (amount: number | undefined) => (amount === undefined ? '–' : toPremium(amount));

export const toTime = (at: string): string =>
  new Date(at).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' });

/** Shows what a value was, and what it is. */
export function Changed({ line: { from, to } }: { readonly line: ChangeLine }) {
  return (
    <>
      {from !== undefined && (
        <>
          <del>{from}</del>
          {' → '}
        </>
      )}
      <ins>{to}</ins>
    </>
  );
}

/** Lets a narrow column break a filed name between its parts, as in "Transportation/Ambulance" or "UnitedHealthcare". */
export function Breakable({ text }: { readonly text: string }) {
  return (
    <>
      {text
        .split(/(?<=\/)|(?<=[a-z])(?=[A-Z])/)
        .flatMap((part, at) => (at === 0 ? part : [<wbr key={at} />, part]))}
    </>
  );
}
