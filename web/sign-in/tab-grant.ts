/**
 * Keeps this tab's tokens fresh. A duplicated tab has a copy of the refresh token, and using one twice ends the sign-in
 * for both. So tabs refresh in turn, and each first looks for a newer grant among the others. They show their grants
 * as the names of Web Locks: unlike a message, those cannot arrive late, and unlike `localStorage`, they end with the tab.
 */

import { type Grant, hasEnded, isDue, toGrant } from '../../src/lib/grant.ts';
import { refresh } from './provider.ts';

interface TabGrant extends Grant {
  /** Identifies the grant. Duplicated tabs share this ID. */
  readonly id?: string;
  readonly refreshes?: number;
  /** As requested. */
  readonly scope?: string;
}

export function readGrant(): TabGrant | undefined {
  const token = sessionStorage.getItem('token');
  if (token === null) return undefined;
  const grant: TabGrant | null = JSON.parse(sessionStorage.getItem('grant') ?? 'null');
  // A token without its grant is used as it is, and cannot be refreshed.
  return grant?.token === token ? grant : { token };
}

const toLockName = ({ id }: TabGrant) => `planbase-grant ${id}`;
/** WebKit refuses a name of more than 1,024 characters, so a grant takes several locks. */
const partOfName = /.{1,800}/gs;
let hide = () => {};

export async function keepGrant(grant: TabGrant): Promise<void> {
  const text = JSON.stringify(grant);
  sessionStorage.setItem('token', grant.token);
  sessionStorage.setItem('grant', text);
  hide();
  if (grant.refreshToken === undefined) return;
  const hidden = new Promise<void>((resolve) => {
    hide = resolve;
  });
  const parts = text.match(partOfName) ?? [];
  const start = `${toLockName(grant)} ${crypto.randomUUID()} ${parts.length}`;
  await Promise.all(parts.map((part, index) => show(`${start} ${index} ${part}`, hidden)));
}

function show(name: string, hidden: Promise<void>): Promise<void> {
  return new Promise((shown, fail) => {
    const hold = () => {
      shown();
      return hidden;
    };
    navigator.locks.request(name, hold).catch(fail);
  });
}

/** Returns the grants of this sign-in of which a tab shows every part. */
async function listShown(own: TabGrant): Promise<TabGrant[]> {
  const prefix = `${toLockName(own)} `;
  const { held = [] } = await navigator.locks.query();
  const copies = new Map<string, (string | undefined)[]>();
  for (const { name } of held) {
    if (!name?.startsWith(prefix)) continue;
    const [copy = '', count, index, ...words] = name.slice(prefix.length).split(' ');
    const parts = copies.get(copy) ?? Array.from({ length: Number(count) });
    parts[Number(index)] = words.join(' ');
    copies.set(copy, parts);
  }
  return [...copies.values()]
    .filter((parts) => !parts.includes(undefined))
    .map((parts) => JSON.parse(parts.join('')));
}

export function forgetGrant(): void {
  sessionStorage.removeItem('token');
  sessionStorage.removeItem('grant');
  hide();
}

export async function findNewest(own: TabGrant): Promise<TabGrant> {
  if (own.refreshToken === undefined) return own;
  return (await listShown(own)).reduce(
    (newest, each) => ((each.refreshes ?? 0) > (newest.refreshes ?? 0) ? each : newest),
    own,
  );
}

/** Returns the token, after a refresh if it is refused or about to expire. If that fails, it is the old one. */
export async function renewToken(refused?: string): Promise<string | undefined> {
  const found = readGrant();
  if (found?.refreshToken === undefined || !isDue(found, refused)) return found?.token;
  await navigator.locks.request(toLockName(found), async () => {
    const own = readGrant();
    if (own === undefined) return;
    const newest = await findNewest(own);
    const next = isDue(newest, refused) ? await tryRefresh(newest) : newest;
    // The user may have signed out meanwhile.
    if (readGrant()?.id === next.id) await keepGrant(next);
  });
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
