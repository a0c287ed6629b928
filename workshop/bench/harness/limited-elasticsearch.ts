import { SentDocuments } from '../../../test/support/sent-documents.ts';

/**
 * Starts a proxy that makes Elasticsearch index at most `documentsPerS`. Bulk requests wait in one queue, and are
 * carried out even if their sender has left.
 */
export function limitElasticsearch(target: string, documentsPerS: number) {
  const documents = new SentDocuments();
  let busyUntilMs = 0;
  /** Occupies the cluster for this time, after all earlier work. Resolves when that time is over. */
  const occupy = (ms: number) => {
    busyUntilMs = Math.max(busyUntilMs, performance.now()) + ms;
    return Bun.sleep(busyUntilMs - performance.now());
  };
  const server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    idleTimeout: 0,
    async fetch(request) {
      const { pathname, search } = new URL(request.url);
      const body = await request.text();
      const sentBefore = documents.sent;
      for (const line of body.split('\n')) documents.readLine(line);
      if (documents.sent > sentBefore) await occupy(((documents.sent - sentBefore) * 1_000) / documentsPerS);
      const headers = { ...request.headers.toJSON(), 'accept-encoding': 'identity' };
      return fetch(target + pathname + search, {
        method: request.method,
        headers,
        ...(body !== '' && { body }),
      });
    },
  });
  return { url: server.url.origin, documents, occupy, stop: () => server.stop(true) };
}
