import { watch } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../src/terminal/program.ts';
import { build, describeFailure } from '../../src/web/build.ts';
import type { Built } from './serve.ts';

/** Editors and formatters write a file in several steps. */
const settleMs = 100;

export const buildToDebug = (): Promise<Built> =>
  build({ isForDebugging: true }).then(
    (files) => ({ files }),
    (error) => ({ failure: describeFailure(error) }),
  );

/** Calls `work` after changes in `src/`, where the page also finds the rules. Calls never overlap. */
export function watchSources(signal: AbortSignal, work: () => Promise<void>): void {
  let timer: Timer | undefined;
  let last = Promise.resolve();
  watch(join(root, 'src'), { recursive: true, signal }, (_event, path) => {
    if (!/(?<!\.test)\.(tsx?|css|po|html|json)$/.test(path ?? '')) return;
    clearTimeout(timer);
    timer = setTimeout(() => {
      last = last.then(work).catch(console.error);
    }, settleMs);
  });
}
