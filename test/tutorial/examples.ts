import { readEnd } from '../support/command.ts';

/** A `sh` block of a page, and the `text` block right after it, in which `…` stands for any text. Without one, any output will do. */
export interface Example {
  readonly commands: string;
  readonly output: string;
}

export function readExamples(page: string): Example[] {
  const blocks = page.matchAll(/^```sh\n(.*?)^```\n(?:```text\n(.*?)^```)?/gms);
  return Array.from(blocks, ([, commands = '', output = '…']) => ({ commands, output }));
}

/** Returns a page's first block in a language, and the `text` block right after it, if there is one. */
export function readProgram(page: string, language: string): { program: string; output?: string } {
  const fence = '```';
  const block = new RegExp(`^${fence}${language}\n(.*?)^${fence}\n(?:${fence}text\n(.*?)^${fence})?`, 'ms');
  const [, program, output] = block.exec(page) ?? [];
  if (program === undefined) throw new Error(`The page has no ${language} block.`);
  return { program, ...(output !== undefined && { output }) };
}

const separator = '-- end of example --\n';

/** Runs examples in one shell, up to the first command that fails. Returns what each has printed. */
export async function runExamples(
  examples: readonly Example[],
  env: Readonly<Record<string, string | undefined>>,
  cwd = '.',
): Promise<{ readonly code: number; readonly outputs: readonly string[] }> {
  const script = examples.map(({ commands }) => commands).join(`printf -- '${separator}'\n`);
  const shell = Bun.spawn(['bash', '-euo', 'pipefail', '-c', `exec 2>&1\n${script}`], {
    cwd,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const { code, output } = await readEnd(shell);
  return { code, outputs: output.split(separator) };
}

/** A `…` on the last line also matches if nothing follows. */
export const toPattern = ({ output }: Example): RegExp =>
  new RegExp(`^${output.replace(/…\n$/, '…').split('…').map(RegExp.escape).join('.*')}$`, 's');
