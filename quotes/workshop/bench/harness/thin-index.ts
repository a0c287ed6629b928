/**
 * A proxy to Elasticsearch that acknowledges the documents of benefits, costs, and the history without writing them.
 * They are nearly all of its work, and neither quotes nor the data in Redis depend on them.
 */
import { inGroups } from '../../../../src/lib/groups.ts';

const skipped = { index: { status: 201 } };

export function thinIndex(elasticsearchUrl: string) {
  return Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    idleTimeout: 0,
    async fetch(request) {
      const { pathname, search } = new URL(request.url);
      const { method, headers } = request;
      headers.delete('content-length');
      headers.set('accept-encoding', 'identity');
      const forward = (body: string) =>
        fetch(elasticsearchUrl + pathname + search, { method, headers, body: body || null });
      const body = await request.text();
      if (pathname !== '/_bulk') return await forward(body);

      // New plans have no deletions, so every step is an action and a document.
      const steps = inGroups(body.trimEnd().split('\n'), 2);
      const written = steps.filter(isPlan);
      const response = written.length > 0 ? await forward(`${written.flat().join('\n')}\n`) : undefined;
      if (response?.ok === false) return response;
      const { items = [] } = ((await response?.json()) ?? {}) as { items?: unknown[] };
      const answered = steps.map((step) => (isPlan(step) ? items.shift() : skipped));
      return Response.json({ items: answered }, { headers: { 'x-elastic-product': 'Elasticsearch' } });
    },
  });
}

const isPlan = ([, document = '']: readonly string[]): boolean => document.includes('"relation":"plan"');
