import { join } from 'node:path';

interface Visit {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** The file that was sent. */
  readonly file: string | undefined;
}

const prefix = '/some/subdirectory/';

/** A plain file server, without rewrite rules or special headers. It has the folder in a subdirectory, and records every request. */
export function startStaticHost(folder: string) {
  const visits: Visit[] = [];
  const server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch(request) {
      const { method, url, headers } = request;
      const { pathname } = new URL(url);
      const path = join(folder, pathname.slice(prefix.length) || 'index.html');
      const file = pathname.startsWith(prefix) && (await Bun.file(path).exists()) ? path : undefined;
      visits.push({ method, url, headers: headers.toJSON(), body: await request.text(), file });
      return file === undefined ? new Response('Not found', { status: 404 }) : new Response(Bun.file(file));
    },
  });
  return { url: new URL(prefix, server.url).href, visits, stop: () => server.stop(true) };
}
