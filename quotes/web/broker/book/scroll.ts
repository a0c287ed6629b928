import { toStorageName } from '../../../../web/site.ts';

const name = toStorageName('list-scroll');

/** If the storage is blocked or full, the list starts at its top. */
function ifPossible(act: () => void): void {
  try {
    act();
  } catch {
    // The list has said so already.
  }
}

const remember = () => ifPossible(() => sessionStorage.setItem(name, `${scrollY}`));

/**
 * Scrolls to where the list was before a reload. The browser cannot, because the list arrives too late for it. Returns
 * what to call when the list is no longer shown.
 */
export function keepScrollOverReload(): () => void {
  ifPossible(() => {
    const top = sessionStorage.getItem(name);
    sessionStorage.removeItem(name);
    if (top !== null) scrollTo(0, Number(top));
  });
  addEventListener('pagehide', remember);
  return () => removeEventListener('pagehide', remember);
}
