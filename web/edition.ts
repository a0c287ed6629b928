/** Counts the times that a published page has moved on to newer plans. */
import { useCurrent } from './use-current.ts';

const changed = 'edition-changed';
let edition = 0;

export const readEdition = (): number => edition;

export function announceEdition(): void {
  edition++;
  dispatchEvent(new Event(changed));
}

export function useEdition(): number {
  return useCurrent(readEdition, window, changed);
}
