/**
 * Carries a sign-out to every tab of the browser. It leaves a new random mark in `localStorage`, and each tab remembers
 * the mark under which it signed in. So a tab also learns of it if it was asleep at the time, or closed and restored.
 */
import { readSignOutMark, signOutMarkName } from '../signed-in-tabs.ts';

let isLeaving = false;

export function rememberSignOutMark(): void {
  sessionStorage.setItem(signOutMarkName, readSignOutMark());
}

/** Whether somebody has signed out since this tab signed in. */
export function isSignedOut(): boolean {
  const remembered = sessionStorage.getItem(signOutMarkName);
  return isLeaving || (remembered !== null && remembered !== readSignOutMark());
}

/** Erases the tab's tokens, and all that it has kept for the user. */
function eraseTab(): void {
  isLeaving = true;
  sessionStorage.clear();
}

export function signOutEverywhere(): void {
  eraseTab();
  localStorage.setItem(signOutMarkName, `${crypto.getRandomValues(new Uint32Array(2))}`);
}

/** Call it before any view is shown, so that its listener comes before theirs. */
export function followSignOuts(): void {
  if (isSignedOut()) sessionStorage.clear();
  const markAtStart = readSignOutMark();
  const leaveIfSignedOut = () => {
    if (markAtStart === readSignOutMark()) return;
    eraseTab();
    location.reload();
  };
  addEventListener('storage', leaveIfSignedOut);
  // Back may bring a whole earlier page out of the browser's memory.
  addEventListener('pageshow', leaveIfSignedOut);
  // Whoever signed out was told of unsaved work. A second question would let a tab go on showing their data.
  addEventListener('beforeunload', (event) => isLeaving && event.stopImmediatePropagation(), {
    capture: true,
  });
}
