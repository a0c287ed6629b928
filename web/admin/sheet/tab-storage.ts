import { readOrg } from '../../organization.ts';
import { readMe } from '../../session.ts';
import { toStorageName } from '../../site.ts';

/**
 * Keeps a text for the user who is signed in now, and the organization in which the page acts. It outlasts a reload and
 * an expired token, but not the tab or Sign out.
 */
export function openTabStorage(name: string) {
  const { org, subject } = readMe();
  const key = toStorageName(`sheet-${JSON.stringify([readOrg() ?? org, subject, name])}`);
  return {
    read: (): string | undefined => sessionStorage.getItem(key) ?? undefined,
    write(text: string | undefined): void {
      sessionStorage.removeItem(key);
      try {
        if (text !== undefined) sessionStorage.setItem(key, text);
      } catch {
        // The storage is full. The page still has the value, and no outdated one can come back.
      }
    },
  };
}

export type TabStorage = ReturnType<typeof openTabStorage>;
