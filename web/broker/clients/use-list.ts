import { useLayoutEffect, useState } from 'preact/hooks';
import { toStorageName } from '../../site.ts';
import { createStore, type Store, type Stored } from './storage.ts';

const store = createStore(toStorageName('clients'), (place) =>
  place === 'tab' ? sessionStorage : localStorage,
);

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
    show(store.read());
    return result;
  };
  return { ...stored, act, change: (change, keeps) => act(() => store.change(change, keeps)) };
}
