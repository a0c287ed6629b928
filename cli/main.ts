/** The command ./dev, and planbase of the npm package. */

import { CliError } from '../local/cli-error.ts';
import { openInstance } from '../local/instance.ts';
import { Interrupted } from '../local/interrupt.ts';
import { isCheckout, program } from '../local/program.ts';
import manifest from '../package.json' with { type: 'json' };
import { findCommand, listCommands } from './commands/all.ts';
import { columns } from './commands/command.ts';
import { describeCommands } from './commands/describe.ts';

async function overview(): Promise<string> {
  const rows = (await listCommands()).map(
    ({ name, summary }) => [name, `${summary[0]?.toUpperCase()}${summary.slice(1)}.`] as const,
  );
  return `${program} <command>

${columns(rows)}

Run ${program} <command> --help for arguments, options and examples, and ${program} --version for the version.

Environment: set REDIS_URL, RABBITMQ_URL, ELASTICSEARCH_URLS or AUTH_ISSUER to use existing engines instead of
starting them. PLANBASE_PORT_BASE moves all ports.${isCheckout ? ' PLANBASE_INSTANCE=test selects the instance of a test run.' : ''}`;
}

const isHelp = (argument: string | undefined) => argument === '--help' || argument === '-h';

async function run(args: readonly string[]): Promise<number> {
  const [first, ...rest] = args;
  const asksForHelp = first === 'help' || isHelp(first);
  const name = asksForHelp ? rest[0] : first;
  if (first === '--version') {
    console.log(manifest.version);
    return 0;
  }
  if (asksForHelp && name === undefined) {
    console.log(await overview());
    return 0;
  }
  if (asksForHelp && name === '--json') {
    console.log(JSON.stringify(await describeCommands(), null, 2));
    return 0;
  }
  const command = await findCommand(name);
  if (command === undefined) {
    console.error(`${name === undefined ? '' : `Unknown command: ${name}.\n\n`}${await overview()}`);
    return 2;
  }
  if (asksForHelp || rest.some(isHelp)) {
    console.log(await command.help());
    return 0;
  }
  try {
    const { env } = process;
    return await command.run(rest, { instance: openInstance(env['PLANBASE_INSTANCE'] || 'dev', env), env });
  } catch (error) {
    if (!isUsageError(error)) throw error;
    console.error(`${error.message}\n\n${await command.help()}`);
    return 2;
  }
}

/** Whether parseArgs rejected the arguments. */
function isUsageError(error: unknown): error is TypeError {
  return error instanceof TypeError && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS');
}

/** Formats an error, without a stack if the user can fix it. */
function formatError(error: unknown): string {
  if (error instanceof CliError || error instanceof Interrupted) return error.message;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

// The engines' user must be able to read the files of ./dev, whatever the umask of the shell.
process.umask(0o022);
try {
  process.exit(await run(process.argv.slice(2)));
} catch (error) {
  console.error(formatError(error));
  process.exit(error instanceof Interrupted ? 130 : 1);
}
