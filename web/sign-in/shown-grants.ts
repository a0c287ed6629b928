/**
 * Signed-in tabs show each other their grants as the names of Web Locks. Unlike a message, those cannot arrive late, and
 * unlike `localStorage`, they end with the tab. A frame never loads this code.
 */
import type { Grant } from '../../src/lib/grant.ts';
import { listShownNames, toShownPrefix } from '../signed-in-tabs.ts';

export interface TabGrant extends Grant {
  /** Identifies the sign-in. Tabs that share one have the same ID. */
  readonly id?: string;
  readonly signedInAtMs?: number;
  readonly refreshes?: number;
  /** As requested. */
  readonly scope?: string;
}

/** WebKit refuses a name of more than 1,024 characters, so a grant takes several locks. */
const partOfName = /.{1,700}/gs;

let hide = () => {};

export const hideGrant = (): void => hide();

/** Shows a grant in place of this tab's last one. */
export async function showGrant(grant: TabGrant): Promise<void> {
  // Browsers have no Web Locks on a page without TLS.
  if (!isSecureContext) return;
  const hideLast = hide;
  const hidden = new Promise<void>((resolve) => {
    hide = resolve;
  });
  const parts = JSON.stringify(grant).match(partOfName) ?? [];
  const start = `${toShownPrefix()}${crypto.randomUUID()} ${parts.length}`;
  await Promise.all(parts.map((part, index) => show(`${start} ${index} ${part}`, hidden)));
  hideLast();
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

/** Returns the grant of each signed-in tab, including this one. The latest sign-in comes first, in its newest state. */
export async function listShownGrants(): Promise<TabGrant[]> {
  const copies = new Map<string, (string | undefined)[]>();
  for (const name of await listShownNames()) {
    const [copy = '', count, index, ...words] = name.split(' ');
    const parts = copies.get(copy) ?? Array.from({ length: Number(count) });
    parts[Number(index)] = words.join(' ');
    copies.set(copy, parts);
  }
  return [...copies.values()]
    .filter((parts) => !parts.includes(undefined))
    .map((parts): TabGrant => JSON.parse(parts.join('')))
    .sort((a, b) => (b.signedInAtMs ?? 0) - (a.signedInAtMs ?? 0) || (b.refreshes ?? 0) - (a.refreshes ?? 0));
}
