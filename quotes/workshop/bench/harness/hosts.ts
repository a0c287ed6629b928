/** Web servers for a browser to visit. They speak HTTP/1.1, so it opens six connections to each. */
import { join } from 'node:path';

const local = { hostname: '127.0.0.1', port: 0 } as const;

/** Serves a folder with gzip, as static hosts do. */
export function serveGzipped(folder: string) {
  const packed = new Map<string, Uint8Array<ArrayBuffer>>();
  return Bun.serve({
    ...local,
    async fetch({ url }) {
      const path = join(folder, new URL(url).pathname.replace(/\/$/, '/index.html'));
      const file = Bun.file(path);
      if (!(await file.exists())) return new Response('Not found', { status: 404 });
      const body = packed.get(path) ?? Bun.gzipSync(await file.bytes());
      packed.set(path, body);
      return new Response(body, { headers: { 'content-type': file.type, 'content-encoding': 'gzip' } });
    },
  });
}

/** Far longer than the browser needs between a response and the requests that follow from it. */
const roundMs = 1_000;

/** A slow proxy that counts dependent round trips: a request is one round after the latest that has been answered. */
export function countRounds(origin: string) {
  const answered = { rounds: 0, requests: 0, bytes: 0 };
  const server = Bun.serve({
    ...local,
    async fetch(request) {
      const round = answered.rounds + 1;
      const { pathname, search } = new URL(request.url);
      const due = Bun.sleep(roundMs);
      const response = await fetch(new Request(origin + pathname + search, request), { decompress: false });
      const body = await response.bytes();
      await due;
      answered.rounds = Math.max(answered.rounds, round);
      answered.requests += 1;
      answered.bytes += body.length;
      return new Response(body, response);
    },
  });
  return { answered, origin: server.url.origin, [Symbol.asyncDispose]: () => server.stop(true) };
}
