import { type Config, type Environment, listWarnings, readConfig } from '../config.ts';
import { toReason } from '../lib/error-reason.ts';
import { setFailpoint } from '../lib/failpoint.ts';
import { Failure } from '../lib/failure.ts';
import { hidePasswords } from '../lib/hide-passwords.ts';
import { exitCodes, UsageError } from './command.ts';

/** Returns the exit code. `signal` is aborted when the user interrupts the command. */
type Work<Settings> = (config: Settings, signal: AbortSignal) => Promise<number>;

const unusedByStore = ['rabbitmqUrl', 'authIssuer'] as const;

/** Like `withConfig`, for commands that connect neither to RabbitMQ nor to the identity provider. */
export function withStoreConfig(
  env: Environment,
  work: Work<Omit<Config, (typeof unusedByStore)[number]>>,
): Promise<number> {
  return withConfig(env, work, unusedByStore);
}

/** Runs the work of a command with the settings of the environment, and turns its errors into exit codes. */
export async function withConfig(
  env: Environment,
  work: Work<Config>,
  unused: readonly (keyof Config)[] = [],
): Promise<number> {
  let config: Config;
  try {
    config = readConfig(env, unused);
  } catch (error) {
    console.error(toReason(error));
    return exitCodes.usage;
  }
  for (const warning of listWarnings(config, env)) console.error(`Warning: ${warning}`);
  if (config.failpoint !== undefined) setFailpoint(config.failpoint);
  const stop = new AbortController();
  // Remove the handler after the first signal, so that a second one ends a hanging process at once. Wait 250 ms first,
  // because `planbase` and npx forward Ctrl-C, so that one key press can arrive twice.
  for (const signal of ['SIGTERM', 'SIGINT'] as const) {
    process.on(signal, function onSignal() {
      stop.abort();
      setTimeout(() => process.off(signal, onSignal), 250).unref();
    });
  }
  try {
    return await work(config, stop.signal);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    console.error(stop.signal.aborted ? 'Interrupted.' : hidePasswords(explain(error)));
    return stop.signal.aborted ? exitCodes.interrupted : exitCodes.unreachable;
  }
}

function explain(error: unknown): string {
  if (error instanceof Failure)
    return error.reason === undefined ? error.detail : `${error.detail} (${error.reason})`;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
