import { existsSync } from 'node:fs';

/**
 * Records one thing, unless its file exists.
 *
 * @param path the file that `record` writes last
 */
export async function step(what: string, path: string, record: (path: string) => unknown): Promise<void> {
  if (existsSync(path)) return console.log(`Keeping ${what}.`);
  console.log(`Recording ${what} …`);
  await record(path);
}
