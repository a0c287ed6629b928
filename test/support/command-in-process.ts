/** Runs commands in this process, which takes a fraction of the time of `runCommand`. Several can run at once. */
import { expect, spyOn } from 'bun:test';
import { AsyncLocalStorage } from 'node:async_hooks';
import { maintenanceCommands } from '../../src/commands/all.ts';
import type { Command } from '../../src/commands/command.ts';
import { runProgram } from '../../src/commands/program.ts';
import type { Environment } from '../../src/config.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';

const output = new AsyncLocalStorage<string[]>();

/** The commands that are running share one diversion, which ends with the last of them. */
let diversion: Disposable | undefined;
let running = 0;

/** Gives each command its own output, and keeps it from handling the signals of the test. */
function divertCommands(): Disposable {
  const spies = new DisposableStack();
  const divert = (target, method: string, inCommand) => {
    const original = target[method].bind(target);
    spies
      .use(spyOn(target, method))
      .mockImplementation((...args) => (output.getStore() ? inCommand : original)(...args));
  };
  const keep = (text) => output.getStore().push(`${text}`.trimEnd());
  divert(console, 'log', keep);
  divert(console, 'error', keep);
  divert(process.stderr, 'write', keep);
  divert(process, 'on', () => process);
  return spies;
}

/** Returns the command's exit code, and all that it has printed. That includes the message of an explained error. */
export async function runInProcess(
  command: Pick<Command, 'run'>,
  args: readonly string[],
  env: Environment = process.env,
) {
  const lines: string[] = [];
  if (running++ === 0) diversion = divertCommands();
  try {
    const code = await output.run(lines, () => command.run(args, env));
    return { code, said: lines.join('\n') };
  } catch (error) {
    if (!(error instanceof ExplainedError)) throw error;
    return { code: 1, said: [...lines, error.message].join('\n') };
  } finally {
    if (--running === 0) diversion[Symbol.dispose]();
  }
}

/** The program with commands like `erase`, whose name is the first argument. It exits with 2 for wrong usage. */
export const maintenance: Pick<Command, 'run'> = {
  run: (args, env) => runProgram({ name: 'planbase', commands: maintenanceCommands }, args, env),
};

/** What `runInProcess` returns for a command that exits with `code`, and prints `text` among other things. */
export const saying = (code: number, text: string) => ({ code, said: expect.stringContaining(text) });
