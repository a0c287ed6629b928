import { symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** A shallow clone lacks earlier commits. */
export const isInClone = (commit: string) => Bun.spawnSync(['git', 'cat-file', '-e', commit]).success;

/** Writes what the processes of a commit need to a folder, with today's packages. */
export async function unpackService(commit: string, folder: string): Promise<void> {
  const service = ['src', 'package.json', 'openapi.yaml', 'tsconfig.json', 'bunfig.toml'];
  // The API imports these, or compares them with the sources of its built page.
  const imported = ['insurance', 'web', 'packages', 'examples', 'test/fixtures'];
  const archive = Bun.spawn(['git', 'archive', commit, ...service, ...imported], { stdout: 'pipe' });
  await Bun.spawn(['tar', '-x', '-C', folder], { stdin: archive.stdout }).exited;
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
}
