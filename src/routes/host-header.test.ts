import { afterAll, expect, test } from 'bun:test';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { problem } from './answer.ts';
import { createServer } from './server.ts';
import { servingOptions } from './serving.fixture.ts';

const handlers = {
  getLiveness: () => ({ status: 200, body: { status: 'ok' } }),
  getPlan: ({ params }) => problem('not-found', { detail: `No ${params.objectId}.` }),
};
const server = createServer({ ...servingOptions().options, handlers, context: undefined });
const port = server.listen({ hostname: '127.0.0.1', port: 0 });
afterAll(() => server.stop());

test.each(['', 'Host:\r\n', 'Host: a b\r\n', 'Host: [\r\n', 'Host: a:99999\r\n'])(
  'paths mean the same with the header %j',
  async (host) => {
    const get = (path) => {
      const socket = connect(port, '127.0.0.1');
      socket.write(`GET ${path} HTTP/1.0\r\n${host}Authorization: Bearer all\r\n\r\n`);
      return text(socket);
    };
    expect(await get('/v1/plans/a%3Ab')).toContain('No a:b.');
    expect(await get('/v1/%70lans/a%2Fb')).toContain('No a/b.');
    expect(await get('/livez')).toStartWith('HTTP/1.1 200');
    for (const path of ['/', '//', '/nowhere/livez'])
      expect(await get(path)).toContain('There is no operation at this path.');
  },
);
