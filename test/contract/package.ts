import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { root } from '../../src/lib/terminal/program.ts';

/** Returns the file that a path of the package leads to. The package resolves its own name here. */
export function resolve(path: string): string | undefined {
  try {
    return relative(root, Bun.resolveSync(`planbase/${path}`, root));
  } catch {
    return undefined;
  }
}

/** Reads a module's names without running it. */
export function listExports(file: string): string[] {
  const source = readFileSync(file, 'utf8').replace(/^#!.*| with \{ type: 'macro' \}/g, '');
  const { exports } = new Bun.Transpiler({ loader: file.endsWith('.tsx') ? 'tsx' : 'ts' }).scan(source);
  const wholes = [...source.matchAll(/^export \* from '(.+)';$/gm)];
  return [...exports, ...wholes.flatMap(([, path]) => listExports(join(dirname(file), path)))];
}

/** The page's scripts are named by a hash of their content. */
export const isBundle = (path: string) => /^src\/web\/generated\/.+-\w{8}\.js$/.test(path);
