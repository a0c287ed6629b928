/** Exit code and output of a command. */
export interface Ran {
  readonly code: number;
  /** The lines of the output that are not empty. */
  readonly lines: readonly string[];
  readonly errors: string;
}

/** Runs `bun src/main.ts` with a command like `audit`, by default against the instance, in this project or a copy. */
export async function runCommand(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  folder = '.',
): Promise<Ran> {
  const child = Bun.spawn([process.execPath, 'src/main.ts', ...args], {
    cwd: folder,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const { code, output, errors } = await readEnd(child);
  return { code, lines: output.split('\n').filter(Boolean), errors };
}

/** Waits until a process has ended. Returns its exit code and output. */
export async function readEnd({ exited, stdout, stderr }: Bun.ReadableSubprocess) {
  const [code, output, errors] = await Promise.all([exited, stdout.text(), stderr.text()]);
  return { code, output, errors };
}
