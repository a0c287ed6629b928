/**
 * Stores the list in this browser: in the tab's storage at first, and in the site's once the broker chooses to keep it.
 * Each change is applied to what is stored at that moment, because another tab may have changed it. A change that cannot be
 * stored stays in memory and is tried again with the next one. A list that cannot be read is never overwritten.
 */
import { ExplainedError } from '../../../../src/lib/explained-error.ts';
import { type ClientList, parseList, startList, writeList } from './list.ts';
import { addList } from './update.ts';

export type Change = (list: ClientList) => ClientList;

type BrowserStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

export interface Stored {
  readonly list: ClientList;
  /** Whether the list outlasts the tab. */
  readonly isKept: boolean;
  /** Why the latest changes are not stored. */
  readonly fault: string | undefined;
  /** A list that could be anyone's: one without an account, or one of version 1, which all sites of a host share. */
  readonly earlier: ClientList | 'damaged' | undefined;
}

const firstVersionName = 'planbase-clients';

type Place = 'tab' | 'site';

const toFault = (error: unknown): string =>
  error instanceof ExplainedError
    ? `This browser has a list that cannot be opened, and that is left as it is. ${error.message}`
    : 'This browser’s storage is blocked or full.';

/**
 * @param open throws if the browser denies access
 * @param sharedName of the list of whoever is not signed in
 */
export function createStore(name: string, open: (place: Place) => BrowserStorage, sharedName = name) {
  let unsaved: Change[] = [];
  let writeFault: string | undefined;
  let wantsKept = false;
  /** Checking a thousand clients again with each keystroke would be slow. */
  let last: { readonly json: string; readonly list: ClientList } | undefined;

  function parse(json: string, now: Date): ClientList {
    if (last?.json !== json) last = { json, list: parseList(json, now) };
    return last.list;
  }

  function read(): Omit<Stored, 'earlier'> {
    const now = new Date();
    const apply = (list: ClientList) => unsaved.reduce((changed, change) => change(changed), list);
    let inTab: string | null = null;
    try {
      inTab = open('tab').getItem(name);
      const json = inTab ?? open('site').getItem(name);
      const list = apply(json === null ? startList(now) : parse(json, now));
      return { list, isKept: inTab === null && json !== null, fault: undefined };
    } catch (error) {
      return { list: apply(startList(now)), isKept: false, fault: toFault(error) };
    }
  }

  function findEarlier(): readonly [Place, string] {
    const shared =
      name === sharedName
        ? undefined
        : (['tab', 'site'] as const).find((place) => open(place).getItem(sharedName) !== null);
    return shared === undefined ? ['site', firstVersionName] : [shared, sharedName];
  }

  function readEarlier(): Stored['earlier'] {
    try {
      const [place, earlierName] = findEarlier();
      const list = parseList(open(place).getItem(earlierName) ?? '[]', new Date());
      return list.clients.length > 0 ? list : undefined;
    } catch (error) {
      return error instanceof ExplainedError ? 'damaged' : undefined;
    }
  }

  /** Returns whether it has worked. */
  function attempt(act: () => void): boolean {
    try {
      act();
      writeFault = undefined;
    } catch (error) {
      writeFault = toFault(error);
    }
    return writeFault === undefined;
  }

  function write(): boolean {
    const { list, isKept, fault } = read();
    if (fault !== undefined) return false;
    return attempt(() => {
      last = { json: writeList(list), list };
      open(isKept ? 'site' : 'tab').setItem(name, last.json);
      unsaved = [];
      if (isKept || !wantsKept) return;
      // Another tab may have begun to keep a list meanwhile.
      const other = open('site').getItem(name);
      open('site').setItem(
        name,
        writeList(other === null ? list : addList(list, parseList(other, new Date()))),
      );
      open('tab').removeItem(name);
      wantsKept = false;
    });
  }

  /**
   * Returns whether the change is stored.
   *
   * @param keeps whether the list outlasts the tab from now on
   */
  function change(apply: Change, keeps = false): boolean {
    unsaved.push(apply);
    wantsKept ||= keeps;
    return write();
  }

  const deleteEarlier = () =>
    attempt(() => {
      const [place, earlierName] = findEarlier();
      open(place).removeItem(earlierName);
    });

  return {
    read(): Stored {
      const { fault = writeFault, ...stored } = read();
      return { ...stored, fault, earlier: readEarlier() };
    },
    change,
    deleteEarlier,
    /** The old list is deleted only after the new one is stored. */
    moveEarlier(): void {
      const earlier = readEarlier();
      if (typeof earlier !== 'object') return;
      if (change((list) => addList(list, earlier), findEarlier()[0] === 'site')) deleteEarlier();
    },
    forget(): void {
      unsaved = [];
      wantsKept = false;
      attempt(() => open(open('tab').getItem(name) === null ? 'site' : 'tab').removeItem(name));
    },
  };
}

export type Store = ReturnType<typeof createStore>;
