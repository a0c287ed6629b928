import { expect, test } from 'bun:test';
import { comparePlans, type Version } from './plans.ts';

test('compares plans with the store, and the store with a search of several pages', async () => {
  const text = '{"planType":"1"}';
  const found = { same: 10, old: 19, unanswered: 20, deleted: 5, foreign: 5 };
  const stored: Readonly<Record<string, number>> = { same: 10, changed: 10, old: 20, unanswered: 21 };
  const [first, ...rest] = Object.entries(found).map(([objectId, revision]) => ({ objectId, revision }));
  const server = Bun.serve({
    port: 0,
    hostname: '127.0.0.1',
    routes: {
      '/v1/plans': ({ url }) =>
        url.includes('rest')
          ? Response.json({ items: rest })
          : Response.json({ items: [first] }, { headers: { link: '</v1/plans?rest>; rel="next"' } }),
      '/v1/plans/:id': ({ params }) => {
        const revision = stored[params.id];
        if (revision === undefined) return new Response('', { status: 404 });
        return new Response(text, { headers: { etag: `"${revision}"` } });
      },
    },
  });
  const expected = new Map<string, Version | undefined | 'unknown'>([
    ['same', { revision: 10, text }],
    ['changed', { revision: 10, text: '{}' }],
    ['old', { revision: 20 }],
    // Either outcome of a write without an answer is right.
    ['unanswered', 'unknown'],
    ['deleted', undefined],
  ]);
  const compared = await comparePlans({ url: server.url.href, token: '' }, 'example.com', expected, 0);
  expect({ ...compared, search: compared.search.toSorted() }).toMatchObject({
    store: [`changed: is at 10 ${text}, expected at 10 {}`],
    search: [
      `changed: is not there, expected at 10 ${text}`,
      'deleted: is at 5, expected not there',
      `old: is at 19, expected at 20 ${text}`,
      `unanswered: is at 20, expected at 21 ${text}`,
    ],
    others: ['foreign'],
  });
  await server.stop(true);
});
