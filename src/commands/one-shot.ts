import { type Config, type Environment, listWarnings, readConfig } from '../config.ts';
import { toReason } from '../lib/error-reason.ts';
import { setFailpoint } from '../lib/failpoint.ts';
import { Failure } from '../lib/failure.ts';

/** Exit codes of every command. */
export const exitCodes = {
  success: 0,
  /** The command ran, but found a problem. */
  failure: 1,
  /** The options or the environment have mistakes. */
  usage: 2,
  /** The command did not finish, mostly because an engine is unreachable. */
  unreachable: 3,
  /** The code that shells use after SIGINT. */
  interrupted: 130,
} as const;

/** Most commands connect neither to RabbitMQ nor to the issuer. */
const unused = ['rabbitmqUrl', 'authIssuer'] as const;
type CommandConfig = Omit<Config, (typeof unused)[number]>;

/** A command that does one thing and ends. */
export interface OneShot {
  /** Its options, as `--help` shows them. */
  readonly usage: string;
  /** Whether it also uses the settings that most commands do without. */
  readonly needsAllSettings?: true;
  /** Returns the exit code. `signal` is aborted when the user interrupts the command. */
  run(config: CommandConfig, args: readonly string[], signal: AbortSignal): Promise<number>;
}

/** The options are invalid. The message says what to do. */
export class UsageError extends Error {}

/** Runs a command with the settings of the environment, and prints errors to standard error. */
export async function runOneShot(
  { usage, needsAllSettings, run }: OneShot,
  args: readonly string[],
  env: Environment,
): Promise<number> {
  if (args.includes('--help')) {
    console.log(usage);
    return exitCodes.success;
  }
  let config: Config;
  try {
    config = readConfig(env, needsAllSettings ? [] : unused);
  } catch (error) {
    console.error(toReason(error));
    return exitCodes.usage;
  }
  for (const warning of listWarnings(config, env)) console.error(`Warning: ${warning}`);
  if (config.failpoint !== undefined) setFailpoint(config.failpoint);
  const stop = new AbortController();
  // The second signal ends the process at once, for example while an engine does not answer.
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.once(signal, () => stop.abort());
  try {
    return await run(config, args, stop.signal);
  } catch (error) {
    if (stop.signal.aborted) {
      console.error('Interrupted.');
      return exitCodes.interrupted;
    }
    return explain(error, usage);
  }
}

function explain(error: unknown, usage: string): number {
  const isParseError =
    error instanceof TypeError && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS');
  if (error instanceof UsageError || isParseError) {
    console.error(`${error.message}\n\n${usage}`);
    return exitCodes.usage;
  }
  if (error instanceof Failure) {
    console.error(error.reason === undefined ? error.detail : `${error.detail} (${error.reason})`);
  } else console.error(error instanceof Error ? (error.stack ?? error.message) : String(error));
  return exitCodes.unreachable;
}
