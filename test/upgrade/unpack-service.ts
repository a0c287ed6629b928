import { symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** A shallow clone lacks earlier commits. */
export const isInClone = (commit: string) => Bun.spawnSync(['git', 'cat-file', '-e', commit]).success;

/** Writes these files and folders of a commit to a folder. */
export async function unpack(commit: string, folder: string, paths: readonly string[]): Promise<void> {
  const archive = Bun.spawn(['git', 'archive', commit, ...paths], { stdout: 'pipe' });
  await Bun.spawn(['tar', '-x', '-C', folder], { stdin: archive.stdout }).exited;
}

/** What the image of a commit is built from. The API imports the last ones, or compares them with its built page. */
export const imageSources = [
  ...['Dockerfile', 'package.json', 'openapi.yaml', 'tsconfig.json', 'bunfig.toml', 'src', 'cli', 'local'],
  ...['insurance', 'web', 'packages', 'examples', 'test/fixtures'],
];

/** Writes what the processes of a commit need to a folder, with today's packages. */
export async function unpackService(commit: string, folder: string): Promise<void> {
  await unpack(commit, folder, imageSources);
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
}
