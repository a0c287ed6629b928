/** On a published site, nobody signs in, so a broker is whoever has opened Clients in this tab. */
import { toStorageName } from '../../web/site.ts';

const name = toStorageName('broker-mark');
let isMarked = false;

export function markBroker(): void {
  isMarked = true;
  try {
    sessionStorage.setItem(name, 'yes');
  } catch {
    // It lasts until a reload.
  }
}

export function hasBrokerMark(): boolean {
  try {
    return isMarked || sessionStorage.getItem(name) !== null;
  } catch {
    return false;
  }
}
