import { expect, spyOn } from 'bun:test';
import { maintenanceCommands } from '../../src/commands/all.ts';
import { runProgram } from '../../src/commands/program.ts';
import { restoreSignalsLater } from './signal-listeners.ts';

/**
 * Runs a command like `erase` in this process, which takes a fraction of the time of `runCommand`. Returns its exit code,
 * and all that it has printed. Run one at a time, because they share the console.
 */
export async function runInProcess(args: readonly string[], env: Readonly<Record<string, string>>) {
  const lines: string[] = [];
  const spies = (['log', 'error'] as const).map((name) =>
    spyOn(console, name).mockImplementation((text) => void lines.push(text)),
  );
  using _signals = restoreSignalsLater();
  try {
    const code = await runProgram({ name: 'planbase', commands: maintenanceCommands }, args, env);
    return { code, said: lines.join('\n') };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

/** What `runInProcess` returns for a command that exits with `code`, and prints `text` among other things. */
export const saying = (code: number, text: string) => ({ code, said: expect.stringContaining(text) });
