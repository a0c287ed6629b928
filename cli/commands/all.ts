import { isCheckout } from '../../local/program.ts';
import type { Command } from './command.ts';
import { devConsole } from './console.ts';
import { down } from './down.ts';
import { env } from './env.ts';
import { exportPlans } from './export.ts';
import { importPlans } from './import.ts';
import { oneShots } from './one-shot.ts';
import { partCommands } from './part.ts';
import { status } from './status.ts';
import { token } from './token.ts';
import { up } from './up.ts';

/** The commands for users, in the order of the help. */
const userCommands: readonly Command[] = [
  up,
  down,
  status,
  ...partCommands,
  token,
  importPlans,
  exportPlans,
  devConsole,
  ...oneShots,
  env,
];

/** Returns every command. */
export async function listCommands(): Promise<readonly Command[]> {
  return isCheckout
    ? [...userCommands, ...(await import('../../workshop/commands/developer.ts')).developerCommands]
    : userCommands;
}

/** Returns the command with this name. Loads those for developers, which takes longer, only if necessary. */
export async function findCommand(name: string | undefined): Promise<Command | undefined> {
  const isIt = (command: Command) => command.name === name;
  return userCommands.find(isIt) ?? (await listCommands()).find(isIt);
}
