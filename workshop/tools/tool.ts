import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Instance, makeFolder } from '../../local/instance.ts';
import { withLock } from '../../src/terminal/lock.ts';
import { type Print, timed } from '../../src/terminal/print.ts';

/** A tool for test suites that is not an npm package. */
export interface Tool {
  /** Installs the tool if needed. Returns the environment variables for the suite. */
  provide(surroundings: ToolSurroundings): Promise<Readonly<Record<string, string>>>;
}

export interface ToolSurroundings {
  readonly instance: Instance;
  readonly print: Print;
  readonly signal: AbortSignal;
}

interface CachedTool {
  readonly name: string;
  /** Files that determine the installed versions. A change makes a new folder. */
  readonly lockFiles: readonly string[];
  /** The environment variable for the suite, which has the path of this file or folder of the tool. */
  readonly variable: string;
  readonly path: string;
  /** Installs the tool into an empty folder. */
  fill(folder: string, surroundings: ToolSurroundings): Promise<void>;
}

/** Defines a tool that is installed into a folder of the cache on first use. */
export function cachedTool({ name, lockFiles, variable, path, fill }: CachedTool): Tool {
  return {
    async provide(surroundings) {
      const { cacheFolder } = surroundings.instance;
      const versions = createHash('sha256');
      for (const file of lockFiles) versions.update(readFileSync(file));
      const folder = join(cacheFolder, `${name}-${versions.digest('hex').slice(0, 12)}`);
      const stamp = join(folder, '.complete');
      const install = async () => {
        if (existsSync(stamp)) return;
        rmSync(folder, { recursive: true, force: true });
        makeFolder(folder);
        await timed(surroundings.print, `Installing ${name}`, () => fill(folder, surroundings));
        writeFileSync(stamp, '');
      };
      if (!existsSync(stamp)) {
        makeFolder(join(cacheFolder, '..'));
        makeFolder(cacheFolder);
        await withLock(`${folder}.lock`, install, surroundings.signal);
      }
      return { [variable]: join(folder, path) };
    },
  };
}
