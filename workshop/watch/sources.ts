import { watch } from 'node:fs';
import { join } from 'node:path';

/** Editors and formatters write a file in several steps. */
const settleMs = 100;

/**
 * Calls `work` with the files that have changed in `src/`, or the contract, relative to `root`. Calls never overlap: what
 * changes during one is passed to the next.
 */
export function watchSources(
  root: string,
  signal: AbortSignal,
  work: (paths: readonly string[]) => Promise<void>,
): void {
  const changed = new Set<string>();
  let timer: Timer | undefined;
  let last = Promise.resolve();
  const flush = async () => {
    const paths = [...changed];
    changed.clear();
    if (paths.length > 0 && !signal.aborted) await work(paths);
  };
  const notice = (path: string) => {
    changed.add(path);
    clearTimeout(timer);
    timer = setTimeout(() => {
      last = last.then(flush).catch(console.error);
    }, settleMs);
  };
  watch(join(root, 'src'), { recursive: true, signal }, (_event, path) => {
    if (/(?<!\.test|\.fixture)\.(tsx?|css|po|html|json|lua|yaml)$/.test(path ?? '')) notice(`src/${path}`);
  });
  // Its folder, because editors replace the file.
  watch(root, { signal }, (_event, path) => {
    if (path === 'openapi.yaml') notice(path);
  });
}
