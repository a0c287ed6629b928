import { runUp, startOptions, toStartEnvironment } from '../../cli/commands/up.ts';
import { chooseInstance } from '../../local/instance.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { onInterrupt, untilAborted } from '../../src/lib/terminal/interrupt.ts';
import { applyChanges } from '../watch/apply-changes.ts';
import { watchSources } from '../watch/sources.ts';

export const watch = defineCommand(
  'watch',
  'start everything, and apply each change that you save',
  {
    purpose:
      "Does what up does, and restarts Planbase's processes when a source changes, while the engines keep " +
      'running. After a change of a contract, it regenerates first. If Planbase is already running, ' +
      'it restarts them once, and then watches.',
    options: startOptions,
    examples: ['watch', 'watch --public'],
  },
  async ({ values, env: given }) => {
    // No load balancer needs time to notice a restart.
    const env = toStartEnvironment(values, { SHUTDOWN_GRACE_MS: '0', ...given });
    const instance = chooseInstance(env);
    const signal = onInterrupt();
    const apply = (paths: readonly string[]) =>
      applyChanges(instance, env, paths, signal).catch((error) => {
        if (!signal.aborted) console.error(error instanceof ExplainedError ? error.message : error);
      });
    watchSources(instance.root, signal, async (paths) => {
      console.log(`Changed: ${paths[0]}${paths.length > 1 ? ` and ${paths.length - 1} more` : ''}`);
      await apply(paths);
    });
    const code = await runUp({ ...values, detach: false }, env);
    if (signal.aborted) return code;
    // It was running already, with the sources of that time.
    await apply([]);
    console.log('\nWatching for changes. Ctrl-C leaves Planbase running.');
    await untilAborted(signal);
    return code;
  },
);
