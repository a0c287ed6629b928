import { useEffect, useState } from 'preact/hooks';

/** Parameters of the page: the search, and the view. So every state has an address that can be shared. */
export type Query = Readonly<Record<string, string | readonly string[]>>;

const changed = 'query-changed';

/** Returns the address of the page with other values of these parameters. */
export function toHref(changes: Query, query = new URLSearchParams(location.search)): string {
  const parameters = new URLSearchParams(query);
  for (const [name, value] of Object.entries(changes)) {
    parameters.delete(name);
    for (const each of [value].flat()) if (each !== '') parameters.append(name, each);
  }
  return `?${parameters}`;
}

export const readPage = (query: URLSearchParams): number =>
  Math.max(Math.floor(Number(query.get('page'))) || 1, 1);

/**
 * Returns what no server may log and no address may give away: income, care and tobacco use. It is kept with the entry
 * of the browser's history, so it survives a reload and follows the Back button.
 */
export const readPrivate = (): URLSearchParams => new URLSearchParams(history.state ?? '');

/** Moves what the sender of a link has chosen to include out of the address. */
export function adoptFragment(): void {
  const fragment = new URLSearchParams(location.hash.slice(1));
  // An identity provider's answer has a `state` and a token, which must never get into a link.
  if (!location.hash.includes('=') || fragment.has('state')) return;
  history.replaceState(`${fragment}`, '', location.pathname + location.search);
}

/** Changes the state of the page. */
export function navigate(
  href: string,
  how: 'pushState' | 'replaceState' = 'pushState',
  own = readPrivate(),
): void {
  history[how](`${own}`, '', href);
  dispatchEvent(new Event(changed));
}

/** Lets keyboards and screen readers begin at the top of a new view. */
export function focusContent(): void {
  document.querySelector<HTMLElement>('main')?.focus({ preventScroll: true });
  scrollTo(0, 0);
}

/** Returns what somebody reads from the top: another view or page of the list. */
const toView = (search: string): string =>
  JSON.stringify(
    ['view', 'list', 'plan', 'cursor', 'page'].map((name) => new URLSearchParams(search).getAll(name)),
  );

/** Returns the parameters of the page, and renders again when they change. */
export function useQuery(): URLSearchParams {
  // An object, because a change of what is private leaves the address as it is.
  const [{ search }, setAddress] = useState({ search: location.search });
  useEffect(() => {
    const ended = new AbortController();
    const { signal } = ended;
    const update = () => {
      adoptFragment();
      setAddress({ search: location.search });
    };
    const follow = (event: MouseEvent) => {
      const link = event.target instanceof Element ? event.target.closest('a') : null;
      const isOwn = link?.getAttribute('href')?.startsWith('?');
      if (!link || !isOwn || event.ctrlKey || event.metaKey || event.shiftKey || event.button !== 0) return;
      event.preventDefault();
      const before = toView(location.search);
      navigate(link.href);
      if (toView(location.search) !== before) focusContent();
      else document.querySelector<HTMLElement>('main')?.focus({ preventScroll: true });
    };
    addEventListener('popstate', update, { signal });
    addEventListener(changed, update, { signal });
    document.addEventListener('click', follow, { signal });
    return () => ended.abort();
  }, []);
  return new URLSearchParams(search);
}
