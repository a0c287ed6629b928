import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { readEnd } from '../support/command.ts';

export type Tree = ReturnType<typeof copyTree>;

const excluded = new Set(['.git', '.planbase', 'node_modules']);

/** Copies the project, which shares its packages with the copy. */
export function copyTree(root: string) {
  const folder = mkdtempSync(join(tmpdir(), 'planbase-evolution-'));
  cpSync(root, folder, { recursive: true, filter: (path) => !excluded.has(basename(path)) });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  return {
    folder,
    /** Replaces `from`, which must occur exactly once. */
    edit(file: string, from: string, to: string): void {
      const parts = readFileSync(join(folder, file), 'utf8').split(from);
      if (parts.length !== 2) throw new Error(`${file} has ${parts.length - 1} times: ${from}`);
      writeFileSync(join(folder, file), parts.join(to));
    },
    read: (file: string) => readFileSync(join(folder, file), 'utf8'),
    write: (file: string, text: string) => writeFileSync(join(folder, file), text),
    /** Runs a program in the copy. Returns its exit code and output. */
    async run(...command: readonly string[]) {
      const child = Bun.spawn([...command], { cwd: folder, stdio: ['ignore', 'pipe', 'pipe'] });
      const { code, output, errors } = await readEnd(child);
      return { code, output: `${output}${errors}` };
    },
    remove: () => rmSync(folder, { recursive: true }),
  };
}
