/** What a page needs in order to tell whether another tab is signed in, without loading `sign-in/`. */
import { toStorageName } from './site.ts';

export const signOutMarkName = toStorageName('signed-out');

/** Changes with each sign-out in this browser. See `sign-in/sign-outs.ts`. */
export const readSignOutMark = (): string => localStorage.getItem(signOutMarkName) ?? '';

/** Begins the names of the locks in `sign-in/shown-grants.ts`. A sign-out thus hides all grants at once. */
export const toShownPrefix = (): string => `${toStorageName('grant')} ${readSignOutMark()} `;

/** Returns the rest of those names. There are none unless a tab is signed in. */
export async function listShownNames(): Promise<string[]> {
  // A browser that denies a site its storage also denies it locks.
  const { held = [] } = isSecureContext
    ? await navigator.locks.query().catch((): LockManagerSnapshot => ({}))
    : {};
  return held.flatMap(({ name }) =>
    name?.startsWith(toShownPrefix()) ? name.slice(toShownPrefix().length) : [],
  );
}
