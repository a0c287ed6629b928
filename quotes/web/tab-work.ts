/**
 * Lets the browser ask before it closes a tab that has a broker's only copy of some work. Signing out asks for the same
 * reason. It is in the main script, because the tab may have been reloaded in the plan finder since.
 */
import { toStorageName } from '../../web/site.ts';

const name = toStorageName('tab-work');

const ask = (event: Event) => event.preventDefault();

/** A listener would keep some browsers from caching the page for Back, so shoppers get none. */
const listen = (hasWork: boolean) => (hasWork ? addEventListener : removeEventListener)('beforeunload', ask);

export function markTabWork(hasWork: boolean): void {
  listen(hasWork);
  try {
    if (hasWork) sessionStorage.setItem(name, 'yes');
    else sessionStorage.removeItem(name);
  } catch {
    // Without the tab's storage, the work ends with this page, too.
  }
}

export function resumeTabWork(): void {
  try {
    listen(sessionStorage.getItem(name) !== null);
  } catch {
    // Without the tab's storage, no work has outlasted the reload.
  }
}
