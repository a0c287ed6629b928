import { spyOn } from 'bun:test';
import type { Command } from '../../src/commands/command.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Runs a command in this process without its output, and returns its exit code. Run one at a time. */
export async function runQuietly(command: Command, ...args: readonly string[]): Promise<number> {
  using _log = spyOn(console, 'log').mockImplementation(() => {});
  using _error = spyOn(console, 'error').mockImplementation(() => {});
  using _write = spyOn(process.stderr, 'write').mockImplementation(() => true);
  const listeners = new Set(signals.flatMap((signal) => process.listeners(signal)));
  try {
    return await command.run(args, process.env);
  } finally {
    // A command catches these signals for the rest of its process, which could then not be interrupted.
    for (const signal of signals)
      for (const listener of process.listeners(signal))
        if (!listeners.has(listener)) process.off(signal, listener);
  }
}
