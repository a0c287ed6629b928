import { useLayoutEffect, useState } from 'preact/hooks';
import { toAccountStorageName } from '../../../../web/session.ts';
import { toStorageName } from '../../../../web/site.ts';
import { markTabWork } from '../../tab-work.ts';
import { hasWork } from './own-work.ts';
import { createStore, type Store, type Stored } from './storage.ts';

const sharedName = toStorageName('clients');

/** This script is loaded only once it is known who is signed in, and another account needs a new page. */
const name = toAccountStorageName(sharedName);

/** Whether other people who sign in with this browser have lists of their own. */
export const isForAccount = name !== sharedName;

const store = createStore(name, (place) => (place === 'tab' ? sessionStorage : localStorage), sharedName);

/** Whether closing the tab would lose something that the broker has entered. */
export const hasTabWork = ({ list, isKept, fault }: Stored): boolean =>
  (!isKept || fault !== undefined) && list.clients.some(hasWork);

export interface OpenList extends Stored {
  readonly change: Store['change'];
  /** Does something else with the store, and shows the result. */
  readonly act: <Result>(action: (store: Store) => Result) => Result;
}

/** Returns the list, and renders again when this tab or another changes it. */
export function useList(): OpenList {
  const [stored, show] = useState(store.read);
  useLayoutEffect(() => {
    const update = () => show(store.read());
    addEventListener('storage', update);
    return () => removeEventListener('storage', update);
  }, []);
  const act: OpenList['act'] = (action) => {
    const result = action(store);
    const changed = store.read();
    markTabWork(hasTabWork(changed));
    show(changed);
    return result;
  };
  return { ...stored, act, change: (change, keeps) => act(() => store.change(change, keeps)) };
}
