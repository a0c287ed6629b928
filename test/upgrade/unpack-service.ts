import { symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** The last release that uses format 3. Delete its tests when the manual no longer has the way back to it. */
export const lastOfFormat3 = 'b4a85077';

/** A shallow clone lacks earlier commits. */
export const isInClone = (commit: string) => Bun.spawnSync(['git', 'cat-file', '-e', commit]).success;

/** Writes those of these files and folders that a commit has to a folder. */
export async function unpack(commit: string, folder: string, paths: readonly string[]): Promise<void> {
  const present = paths.filter((path) => isInClone(`${commit}:${path}`));
  const archive = Bun.spawn(['git', 'archive', commit, ...present], { stdout: 'pipe' });
  await Bun.spawn(['tar', '-x', '-C', folder], { stdin: archive.stdout }).exited;
}

/** What an image is built from. The last two folders are those of 1.7.2. */
export const imageSources = [
  ...['Dockerfile', '.dockerignore', 'package.json', 'package-lock.json', 'tsconfig.json', 'bunfig.toml'],
  ...['openapi.yaml', 'add-on', 'src', 'files', 'quotes', 'cli', 'local', 'web', 'packages', 'examples'],
  ...['insurance', 'test/fixtures'],
];

/** Writes what the processes of a commit need to a folder, with today's packages. */
export async function unpackService(commit: string, folder: string): Promise<void> {
  await unpack(commit, folder, imageSources);
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
}
