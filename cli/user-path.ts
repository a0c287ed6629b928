import { resolve } from 'node:path';

/** Returns the absolute path of a file that the user has named, relative to the folder in which `./dev` was called. */
export function userPath(path: string): string {
  return resolve(process.env['DEV_CALLED_IN'] ?? '.', path);
}
