import { chooseInstance } from '../../local/instance.ts';
import { stopInstance } from '../../local/stop.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { withLock } from '../../src/lib/terminal/lock.ts';
import { program } from '../../src/lib/terminal/program.ts';

export const down = defineCommand(
  'down',
  'stop everything that up started',
  {
    purpose: `Stops everything that ${program} up started. Keeps the data unless you pass --purge.`,
    options: {
      purge: { text: "Also delete all of the instance's data." },
    },
    examples: ['down', 'down --purge'],
  },
  async ({ values: { purge }, env }) => {
    const instance = chooseInstance(env);
    const ran = await withLock(instance.lockFile, () => stopInstance(instance, purge, console.log));
    console.log(`${ran ? 'Stopped' : 'Nothing was running'}${purge ? ', data removed' : ''}.`);
    return 0;
  },
);
