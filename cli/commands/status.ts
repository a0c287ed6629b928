import { readComposeParts } from '../../local/compose/status.ts';
import { tryConnect } from '../../local/control.ts';
import { toEndpoints } from '../../local/endpoints.ts';
import { findFaults } from '../../local/external.ts';
import type { Environment, Instance } from '../../local/instance.ts';
import { chooseInstance } from '../../local/instance.ts';
import { findPrimary } from '../../local/replicas.ts';
import { listRunning } from '../../local/stop.ts';
import { readState } from '../../local/supervisor/state.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { table } from '../../src/lib/terminal/print.ts';
import { program } from '../../src/lib/terminal/program.ts';

const notRunning = 3; // As in systemctl(1).

export const status = defineCommand(
  'status',
  'show the state of every engine and process',
  {
    purpose:
      'Prints the pid, port, health, and restart count of every engine and process. With Redis replicas, also shows the primary.',
    options: {
      json: { text: 'Print one JSON object.' },
    },
    exitCodes: `${notRunning} if the instance is not running.`,
    examples: ['status', 'status --json'],
  },
  async ({ values, env }) => {
    const instance = chooseInstance(env);
    const control = await tryConnect(instance.name);
    const own = (await control?.status())?.parts ?? (await readComposeParts(instance));
    control?.close();
    const external = await Promise.all(externalServices(instance, env));
    const primary = control?.env['REDIS_SENTINELS'] === undefined ? undefined : await findPrimary(instance);
    if (values.json) {
      const parts = [...external, ...(own ?? [])];
      console.log(
        JSON.stringify({ instance: instance.name, running: own !== undefined, primary, parts }, null, 2),
      );
    } else if (own === undefined) {
      console.log(`The instance ${instance.name} is not running.${describeLeftovers(instance)}`);
    } else {
      const names = ['name', 'state', 'pid', 'port', 'health', 'restarts'] as const;
      const rows = [...external, ...own].map((part) => names.map((name) => part[name] ?? '-'));
      console.log(table([names, ...rows]));
      if (primary !== undefined) console.log(`\nThe Redis primary is ${primary}.`);
    }
    return own === undefined ? notRunning : 0;
  },
);

/** Returns the status of external services in the same form as that of parts. */
function externalServices(instance: Instance, env: Environment) {
  const endpoints = toEndpoints(instance, env);
  return [...endpoints.external].map(async (name) => ({
    name,
    kind: 'external',
    state: 'external',
    pid: null,
    port: null,
    health: (await findFaults(endpoints, name)).every((fault) => fault === undefined) ? 'ok' : 'failing',
    restarts: 0,
  }));
}

/** Returns a note on processes that a killed supervisor has left running. */
function describeLeftovers(instance: Instance): string {
  const running = listRunning(readState(instance));
  if (running.length === 0) return '';
  return `\nStill running from an earlier start: ${running.join(', ')}. Stop them with ${program} down.`;
}
