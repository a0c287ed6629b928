import { accessSync, constants } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { chooseInstance, makeFolder } from '../../local/instance.ts';

/**
 * Returns where to write a report: at `path`, or in the instance's folder if `path` is in a read-only folder, such as
 * many mounts.
 */
export function placeReport(path: string): string {
  try {
    accessSync(dirname(path), constants.W_OK);
    return path;
  } catch {
    const folder = join(chooseInstance(process.env).top, 'imports');
    makeFolder(folder);
    // Inputs in different folders may have the same name.
    return join(folder, `${Bun.hash(path).toString(36)}-${basename(path)}`);
  }
}
