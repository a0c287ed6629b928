/**
 * Keeps this tab's tokens fresh. Tabs that share a sign-in have copies of one refresh token, and using it twice ends the
 * sign-in for all. So they refresh in turn, and each first looks for a newer grant among the others.
 */

import { hasEnded, isDue, toGrant } from '../../src/lib/grant.ts';
import { toStorageName } from '../site.ts';
import { refresh } from './provider.ts';
import { hideGrant, listShownGrants, showGrant, type TabGrant } from './shown-grants.ts';
import { isSignedOut, rememberSignOutMark } from './sign-outs.ts';

export function readGrant(): TabGrant | undefined {
  const token = sessionStorage.getItem('token');
  if (token === null || isSignedOut()) return undefined;
  const grant: TabGrant | null = JSON.parse(sessionStorage.getItem('grant') ?? 'null');
  // A token without its grant is used as it is, and cannot be refreshed.
  return grant?.token === token ? grant : { token };
}

export async function keepGrant(grant: TabGrant): Promise<void> {
  if (isSignedOut()) return;
  sessionStorage.setItem('token', grant.token);
  sessionStorage.setItem('grant', JSON.stringify(grant));
  rememberSignOutMark();
  await showGrant(grant);
}

export function forgetGrant(): void {
  sessionStorage.removeItem('token');
  sessionStorage.removeItem('grant');
  hideGrant();
}

/** Replaces the tab's grant, while no other tab replaces its copy. `toNext` gets the newest of them. */
async function replaceGrant(
  { id }: TabGrant,
  toNext: (newest: TabGrant) => Promise<TabGrant>,
): Promise<void> {
  await navigator.locks.request(`planbase-refresh ${id}`, async () => {
    const own = readGrant();
    if (own === undefined || own.id !== id) return;
    const shown = (await listShownGrants()).find((each) => each.id === id);
    const next = await toNext(shown && (shown.refreshes ?? 0) > (own.refreshes ?? 0) ? shown : own);
    // The user may have signed out meanwhile.
    if (readGrant()?.id === id) await keepGrant(next);
  });
}

/** Carries only the ID of a grant that was refreshed. */
const refreshed = new BroadcastChannel(toStorageName('refreshed'));

/** Takes over each refresh of another tab at once, because that tab may be closed before this one needs a token. */
export function followRefreshes(): void {
  refreshed.onmessage = async ({ data: id }) => {
    const own = readGrant();
    if (own !== undefined && own.id === id) await replaceGrant(own, async (newest) => newest);
  };
}

/** Returns the token, after a refresh if it is refused or about to expire. If that fails, it is the old one. */
export async function renewToken(refused?: string): Promise<string | undefined> {
  const found = readGrant();
  if (found?.refreshToken === undefined || !isDue(found, refused)) return found?.token;
  await replaceGrant(found, async (newest) => (isDue(newest, refused) ? await tryRefresh(newest) : newest));
  refreshed.postMessage(found.id);
  return readGrant()?.token;
}

const retryMs = 5_000;

async function tryRefresh(grant: TabGrant): Promise<TabGrant> {
  const { refreshToken, refreshes = 0 } = grant;
  if (refreshToken === undefined) return grant;
  try {
    return { ...grant, ...toGrant(await refresh(refreshToken), grant), refreshes: refreshes + 1 };
  } catch (error) {
    return hasEnded(error)
      ? { ...grant, refreshToken: undefined }
      : { ...grant, renewAtMs: Date.now() + retryMs };
  }
}
