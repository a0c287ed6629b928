import { join } from 'node:path';
import { ExplainedError } from '../../../src/lib/explained-error.ts';

/** The paths to serve: only those that `publish` writes, because the folder may have other files, too. */
const published = /^\/(index\.html|planbase\.json|data\/[a-z]+\.json|page\/[a-z]+\/\w[\w.-]*)$/;

/**
 * The page saves an insurance broker's clients in the browser's storage, which is separate for each port. A fixed port
 * lets the page find them again.
 */
export const defaultPort = 17_470;

/** Serves a published folder to this machine. Throws an ExplainedError if the port is taken. */
export function serveFolder(folder: string, port = 0): Bun.Server<undefined> {
  try {
    return Bun.serve({
      hostname: '127.0.0.1',
      port,
      reusePort: false,
      async fetch({ url }) {
        const path = new URL(url).pathname.replace(/^\/$/, '/index.html');
        const file = published.test(path) ? Bun.file(join(folder, path)) : undefined;
        return file && (await file.exists())
          ? new Response(file)
          : new Response('Not found', { status: 404 });
      },
    });
  } catch (cause) {
    throw new ExplainedError(
      `Cannot serve on port ${port}. Stop the program that uses it, or choose another --port.`,
      { cause },
    );
  }
}

/** Serves on `defaultPort`. If that is taken, uses any free port, and warns that the saved clients will be missing. */
export function serveOnUsualPort(folder: string): Bun.Server<undefined> {
  try {
    return serveFolder(folder, defaultPort);
  } catch {
    console.error(
      `Port ${defaultPort} is in use, so the page has another address, without the clients that were saved there. To keep an address, choose a --port.`,
    );
    return serveFolder(folder);
  }
}
