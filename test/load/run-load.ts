import { join } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { instance } from '../support/planbase.ts';

/** Returns functions that run `./dev load` on the tests' instance, and the path of its report. */
export function openLoad() {
  const folder = makeFolder();
  const report = join(folder, 'report.html');

  function startLoad(...args: readonly string[]) {
    return Bun.spawn([process.execPath, 'workshop/main.ts', 'load', ...args, '--report', report], {
      env: { ...process.env, PLANBASE_INSTANCE: instance.name },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
  }

  const runLoad = (...args: readonly string[]) => readEnd(startLoad(...args));

  return { folder, report, startLoad, runLoad };
}
