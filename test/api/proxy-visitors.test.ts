import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { BlockList } from 'node:net';
import { $ } from 'bun';
import { findClientAddress } from '../../src/auth/client-address.ts';
import { atEnd } from '../support/at-end.ts';
import { startNginx } from '../support/nginx.ts';

/* Which address the API limits behind Compose's proxy. Loopback addresses stand for the private networks. */
const [, networks] = /TRUSTED_PROXIES:-(.*?)\}/.exec(readFileSync('compose/compose.yml', 'utf8'));
const privatePeers = ['127.0.0.10', '127.0.0.11', '127.0.0.12'];
const publicPeer = '127.0.0.20';

const trusted = new BlockList();
trusted.addAddress('127.0.0.1');
const api = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  fetch: (request, server) =>
    new Response(
      findClientAddress(server.requestIP(request).address, request.headers.get('x-forwarded-for'), trusted),
    ),
});
atEnd(() => api.stop(true));
const proxy = await startNginx(
  [api.url.href, api.url.href],
  Object.fromEntries(networks.split(',').map((network, index) => [network, privatePeers[index]])),
);

function findLimited(peer: string, ...forwardedFor: string[]): Promise<string> {
  const headers = forwardedFor.flatMap((value) => ['--header', `X-Forwarded-For: ${value}`]);
  return $`curl --silent --fail --noproxy '*' --interface ${peer} ${headers} ${proxy}`.text();
}

test.each(privatePeers)('visitors behind a proxy at the private address %s are told apart', async (peer) => {
  expect(await findLimited(peer, '198.51.100.1')).toBe('198.51.100.1');
  expect(await findLimited(peer, '2001:db8:0:7::1')).toBe('2001:db8:0:7::/64');
});

test("only the header's last entry counts, even if it is a private address", async () => {
  const [peer, visitor] = privatePeers;
  expect(await findLimited(peer, `203.0.113.9, ${visitor}`)).toBe(visitor);
  expect(await findLimited(peer, '203.0.113.9', '198.51.100.1')).toBe('198.51.100.1');
});

test('a peer counts as itself if it is public, or names no visitor', async () => {
  const [peer] = privatePeers;
  expect(await findLimited(publicPeer, '198.51.100.1')).toBe(publicPeer);
  expect(await findLimited(peer)).toBe(peer);
  expect(await findLimited(peer, '198.51.100.1, unknown')).toBe(peer);
});

test("the file that a public site includes believes no visitor's header", () => {
  expect(readFileSync('compose/proxy/planbase.conf', 'utf8')).not.toContain('real_ip');
});
