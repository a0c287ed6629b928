import { expect, test } from 'bun:test';
import { FilesApi, SinglePlans } from './files-api.ts';

test.each([
  ['only own changes followed the export', 'me', 200, 3],
  ['a colleague changed the plan', 'ann', 200, 1],
  ['the history lags', 'me', 503, 1],
])('chooses the revision that a file is a copy of if %s', async (_, actor, status, base) => {
  const items = [
    { revision: 3, actor: 'me' },
    { revision: 2, actor },
    { revision: 1, actor: 'me' },
  ];
  using server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch({ url, headers }) {
      if (url.endsWith('/P')) return Response.json({}, { headers: { etag: '"3"' } });
      if (!url.endsWith('/revisions')) return Response.json({ plan: { at: Number(url.split('/').at(-1)) } });
      // Without the token, the list may lack any recent revision.
      if (headers.get('change-token') !== '3') return Response.json({ items: [items[0], items[2]] });
      return Response.json({ items }, { status });
    },
  });
  const token = `.${Buffer.from('{"sub":"me"}').toString('base64url')}.`;
  const stored = new SinglePlans(new FilesApi({ url: server.url.origin, token }));
  await stored.find('P', undefined);
  expect(await stored.readRevision('P', 1)).toEqual({ at: base });
});
