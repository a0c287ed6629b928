import { useCurrent } from '../../../../web/use-current.ts';

/**
 * Returns a hook for state that belongs to the page, not to a view, so nothing is lost when people look at another one.
 * It is not in the address, and ends with the page.
 */
export function createKept<State extends object>(initial: State) {
  const changed = new EventTarget();
  let state = initial;
  const update = (changes: Partial<State>) => {
    state = { ...state, ...changes };
    changed.dispatchEvent(new Event('change'));
  };
  return function useKept() {
    useCurrent(() => state, changed);
    return [state, update] as const;
  };
}

/** Returns a function that runs a task once for each state of its inputs, and again after a failure. */
export function oncePerKey<Result>() {
  let last: { readonly key: string; readonly result: Promise<Result> } | undefined;
  return (key: string, run: () => Promise<Result>): Promise<Result> => {
    if (last?.key !== key) {
      last = { key, result: run() };
      last.result.catch(() => {
        last = undefined;
      });
    }
    return last.result;
  };
}
