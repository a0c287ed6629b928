import { ExplainedError } from '../src/lib/explained-error.ts';
import type { Environment } from './instance.ts';

export interface CommandOptions {
  readonly cwd?: string;
  /** Added to the environment of this process. */
  readonly env?: Environment;
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number;
  /** Whether neither Ctrl-C nor a timeout ends the command. */
  readonly detached?: boolean;
  /** The message if the command fails, before the end of its output. */
  readonly failure?: string;
}

/** Runs a command and returns its output. Throws an ExplainedError with the end of the output if it fails. */
export async function runCommand(command: readonly string[], options: CommandOptions): Promise<string> {
  const { cwd, env, signal, timeoutMs = 1_200_000, detached = false, failure } = options;
  const child = Bun.spawn([...command], {
    ...(cwd !== undefined && { cwd }),
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached,
    ...(!detached && { timeout: timeoutMs }),
    ...(signal && { signal }),
  });
  const [output, errors] = await Promise.all([child.stdout.text(), child.stderr.text(), child.exited]);
  signal?.throwIfAborted();
  if (child.exitCode === 0) return output;
  const heading = failure ?? `${command.join(' ')} failed. Check the network connection.`;
  throw new ExplainedError(`${heading}\n${output.slice(-2_000)}${errors.slice(-2_000)}`.trim());
}
