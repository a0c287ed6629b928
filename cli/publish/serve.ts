import { join } from 'node:path';

/** Only what `publish` writes, because the folder may have other files, too. */
const published = /^\/(index\.html|planbase\.json|data\/[a-z]+\.json|page\/[a-z]+\/\w[\w.-]*)$/;

/** Serves a published folder to this machine, on any free port. */
export function serveFolder(folder: string): Bun.Server<undefined> {
  return Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch({ url }) {
      const path = new URL(url).pathname.replace(/^\/$/, '/index.html');
      const file = published.test(path) ? Bun.file(join(folder, path)) : undefined;
      return file && (await file.exists()) ? new Response(file) : new Response('Not found', { status: 404 });
    },
  });
}
