import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import type { ChangeLine } from '../plan/describe.ts';
import type { Loading } from './api.ts';
import { type Query, toHref } from './location.ts';

/** A link to another state of the page. */
export function Link(given: {
  readonly to: Query;
  readonly class?: string;
  readonly children: ComponentChildren;
}) {
  return (
    <a href={toHref(given.to)} class={given.class}>
      {given.children}
    </a>
  );
}

/** Shows what was loaded, or why it was not. An earlier value stays meanwhile, dimmed if it takes long. */
export function Loaded<Value>({
  of: { value, error, isOld, retry },
  children,
}: {
  readonly of: Loading<Value>;
  readonly children: (value: Value) => ComponentChildren;
}) {
  return (
    <>
      {error !== undefined && (
        <p role="alert" class="card note part row">
          {error}
          <button type="button" onClick={retry}>
            Try again
          </button>
        </p>
      )}
      {value === undefined && error === undefined && <p class="soft">Loading …</p>}
      {value !== undefined && <div aria-busy={isOld}>{children(value)}</div>}
    </>
  );
}

/** Names the view in the title of the window, and so in the history and in bookmarks. */
export function useTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} – Planbase`;
  }, [title]);
}

const levels = ['bronze', 'silver', 'gold', 'platinum'];

/** A metal level by its name, a number of bars, and a colour. */
export function Metal({ level }: { readonly level: string | undefined }) {
  const at = levels.findIndex((name) => level?.toLowerCase().endsWith(name));
  if (at < 0) return level === undefined ? null : <small>{level}</small>;
  return (
    <span class={`metal ${levels[at]}`}>
      <svg viewBox="0 0 24 12" aria-hidden="true">
        {levels.map((name, bar) => (
          <rect key={name} class={bar <= at ? 'on' : ''} x={1 + 6 * bar} y="1" width="4" height="10" rx="1" />
        ))}
      </svg>
      {level}
    </span>
  );
}

export const toCount = (count: number, name: string): string =>
  `${count.toLocaleString('en-US')} ${name}${count === 1 ? '' : 's'}`;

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
