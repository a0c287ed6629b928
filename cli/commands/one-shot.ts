import { tryConnect } from '../../local/control.ts';
import { endpointVariables, toEndpoints } from '../../local/endpoints.ts';
import type { Environment, Instance } from '../../local/instance.ts';
import { program } from '../../local/program.ts';
import type { OneShot } from '../../src/commands/one-shot.ts';
import { userPath } from '../user-path.ts';
import type { Command } from './command.ts';

/** The commands of src/main.ts that exit when they are done. Their help is defined there. */
export const oneShots: readonly Command[] = [
  toCommand(
    'audit',
    '[--repair] [--history] [--json] [--all] [--index NAME]',
    'compare Redis with the search index, document by document',
    async () => (await import('../../src/commands/audit.ts')).audit,
  ),
  toCommand(
    'backup',
    'DIR',
    'write a backup of all plans with their history',
    async () => (await import('../../src/commands/backup.ts')).backup,
  ),
  toCommand(
    'restore',
    'DIR [--check] [--history]',
    'restore a backup into an empty instance',
    async () => (await import('../../src/commands/backup.ts')).restore,
  ),
  toCommand(
    'recover',
    '[--write]',
    'find plans that only the history still has, and write them again',
    async () => (await import('../../src/commands/recover.ts')).recover,
  ),
  toCommand(
    'dead-letters',
    'list|show ID|redrive ID|redrive --all|drop ID',
    'list, redrive or drop messages that could not be processed',
    async () => (await import('../../src/commands/dead-letters.ts')).deadLetters,
  ),
  toCommand(
    'doctor',
    '[--rabbitmq-management URL] [--token TOKEN] [--json]',
    'check the settings of Planbase and its engines',
    async () => (await import('../../src/commands/doctor.ts')).doctor,
  ),
  toCommand(
    'rebuild',
    '[--abandon] [--json]',
    'rebuild the search index without downtime',
    async () => (await import('../../src/commands/rebuild.ts')).rebuild,
  ),
];

/** Returns the addresses of the running instance, unless the environment names other engines. */
export function chooseAddresses(
  instance: Instance,
  env: Environment,
  running: Environment | undefined,
): Environment {
  const endpoints = toEndpoints(instance, env);
  const namesEngines = [...endpoints.external].some((service) => service !== 'issuer');
  return running === undefined || namesEngines ? endpointVariables(endpoints) : running;
}

/** Runs a command on the engines of an instance that is not running: `up` would write examples first. */
async function withStore(
  instance: Instance,
  env: Environment,
  run: (variables: Environment) => Promise<number>,
): Promise<number> {
  const { startInstance } = await import('../../local/start.ts');
  const parts = ['redis', ...instance.nodes];
  const { control } = await startInstance({ instance, env, parts, print: console.error });
  try {
    return await run(control.env);
  } finally {
    await control.down();
  }
}

function toCommand(name: string, usage: string, summary: string, load: () => Promise<OneShot>): Command {
  const help = async () => (await load()).usage.replaceAll('bun src/main.ts', program);
  return {
    name,
    usage,
    summary,
    help,
    async run(args, { instance, env }) {
      // These commands know nothing of `./dev`.
      process.chdir(userPath('.'));
      const { runOneShot } = await import('../../src/commands/one-shot.ts');
      const run = async (variables: Environment) =>
        runOneShot({ ...(await load()), usage: await help() }, args, { ...env, ...variables });
      const control = await tryConnect(instance.name);
      control?.close();
      const needsEngines = name === 'restore' && !args.some((arg) => arg === '--check' || arg === '--help');
      return control === undefined && needsEngines
        ? withStore(instance, env, run)
        : run(chooseAddresses(instance, env, control?.env));
    },
  };
}
