import { spyOn } from 'bun:test';
import type { Command } from '../../src/commands/command.ts';
import { restoreSignalsLater } from '../../test/support/signal-listeners.ts';

/** Runs a command in this process without its output, and returns its exit code. Run one at a time. */
export async function runQuietly(command: Command, ...args: readonly string[]): Promise<number> {
  using _log = spyOn(console, 'log').mockImplementation(() => {});
  using _error = spyOn(console, 'error').mockImplementation(() => {});
  using _write = spyOn(process.stderr, 'write').mockImplementation(() => true);
  using _signals = restoreSignalsLater();
  return await command.run(args, process.env);
}
