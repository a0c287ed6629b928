import { bypassProxy } from '../local/proxy.ts';
import { type Commands, exitCodes } from '../src/commands/command.ts';
import { runProgram } from '../src/commands/program.ts';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { hidePasswords } from '../src/lib/hide-passwords.ts';
import { toPrintable } from '../src/lib/printable.ts';
import { Interrupted } from '../src/lib/terminal/interrupt.ts';
import { isCheckout, isProduction, program } from '../src/lib/terminal/program.ts';

/** Runs the command that the arguments of this process name, and exits. */
export async function runCli(commands: Commands): Promise<never> {
  endWithLauncher();
  try {
    bypassProxy(process.env);
    const note = describeEnvironment();
    process.exit(await runProgram({ name: program, commands, note }, process.argv.slice(2), process.env));
  } catch (error) {
    // Errors may quote files and stored plans.
    for (const line of hidePasswords(formatError(error)).split('\n')) console.error(toPrintable(line));
    process.exit(error instanceof Interrupted ? exitCodes.interrupted : exitCodes.failure);
  }
}

/** `cli/planbase` passes signals on, but nobody can catch SIGKILL. On Windows, Node.js takes its children with it. */
function endWithLauncher(): void {
  const launcher = process.env['PLANBASE_LAUNCHER'];
  if (launcher === undefined || process.platform === 'win32') return;
  // Processes that this one starts have another parent.
  delete process.env['PLANBASE_LAUNCHER'];
  setInterval(() => process.ppid === Number(launcher) || process.kill(process.pid, 'SIGKILL'), 200).unref();
}

function describeEnvironment(): string {
  if (isProduction)
    return 'Environment: the settings in docs/reference/settings.md, and API_URL if the API is on another machine.';
  const note = `Environment: set REDIS_URL, RABBITMQ_URL, ELASTICSEARCH_URLS, or AUTH_ISSUER to use existing engines instead of
starting them. PLANBASE_PORT_BASE shifts all ports.`;
  return isCheckout ? `${note} PLANBASE_INSTANCE=test selects the test instance.` : note;
}

/** Formats an error, without a stack if the user can fix it. */
function formatError(error: unknown): string {
  if (error instanceof ExplainedError || error instanceof Interrupted) return error.message;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
