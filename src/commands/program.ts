import { hasQuotes } from '#add-on/installed.ts';
import manifest from '../../package.json' with { type: 'json' };
import type { Environment } from '../config.ts';
import { toReason } from '../lib/error-reason.ts';
import { hidePasswords } from '../lib/hide-passwords.ts';
import { sayNeedsQuotes } from '../lib/not-installed.ts';
import { checkTestDay } from '../lib/test-day.ts';
import { type Command, type Commands, exitCodes, UsageError } from './command.ts';
import { quoteCommandNames } from './groups.ts';
import { toDescription, toHelp, toOverview } from './help.ts';

export interface Program {
  /** As the user types it, such as `./dev`. */
  readonly name: string;
  readonly commands: Commands;
  /** The last paragraph of the help. */
  readonly note?: string;
}

/** Runs the command that `args` name, or prints help. Resolves with the exit code. */
export async function runProgram(
  program: Program,
  args: readonly string[],
  env: Environment,
): Promise<number> {
  const [first, ...rest] = args;
  const asksForHelp = first === 'help' || isHelp(first);
  const name = asksForHelp ? rest[0] : first;
  if (first === '--version') return print(manifest.version);
  if (asksForHelp && name === undefined) return print(await overview(program));
  if (asksForHelp && name === '--json') {
    const commands = await loadAll(program.commands);
    return print(JSON.stringify(commands.map(toDescription), null, 2));
  }
  if (name === undefined) return refuse(await overview(program));
  if (!hasQuotes && quoteCommandNames.includes(name)) return refuse(sayNeedsQuotes(`The command ${name}`));
  const load = Object.hasOwn(program.commands, name) ? program.commands[name] : undefined;
  if (load === undefined) return refuse(`Unknown command: ${name}.\n\n${await overview(program)}`);
  const command = await load();
  if (asksForHelp || rest.some(isHelp)) return print(toHelp(program.name, command));
  try {
    const warning = command.hasLog ? undefined : checkTestDay();
    if (warning !== undefined) console.error(`Warning: ${warning}`);
  } catch (error) {
    return refuse(toReason(error));
  }
  try {
    return await command.run(rest, env);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return refuse(`${error.message}\n\n${toHelp(program.name, command)}`);
  }
}

export function loadAll(commands: Commands): Promise<Command[]> {
  return Promise.all(Object.values(commands).map((load) => load()));
}

const isHelp = (argument: string | undefined) => argument === '--help' || argument === '-h';

async function overview({ name, commands, note }: Program): Promise<string> {
  const text = toOverview(name, await loadAll(commands));
  return note === undefined ? text : `${text}\n\n${note}`;
}

function print(text: string): number {
  console.log(text);
  return exitCodes.success;
}

function refuse(text: string): number {
  console.error(hidePasswords(text));
  return exitCodes.usage;
}
