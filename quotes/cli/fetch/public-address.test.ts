/** Nothing here opens a connection or looks up a name. */
import { expect, test } from 'bun:test';
import { checkUrl, isPublic } from './public-address.ts';

const words = (text) => text.trim().split(/\s+/);

test('only global unicast addresses are public', () => {
  const others =
    words(`0.0.0.0 10.1.2.3 100.64.0.1 127.0.0.2 169.254.1.1 172.31.255.255 192.168.0.1 198.19.0.1 224.0.0.1
    255.255.255.255 :: ::1 ::ffff:10.0.0.1 ::ffff:a00:1 64:ff9b::a00:1 fc00::1 fe80::1 ff02::1 2001::1 2002:a00:1:: nonsense`);
  expect(others.filter(isPublic)).toEqual([]);
  const open = words('11.0.0.1 100.128.0.1 172.32.0.1 223.255.255.1 2600::1');
  expect(open.filter(isPublic)).toEqual(open);
});

const check = (url, addresses = ['11.0.0.1']) => checkUrl(new URL(url), async () => addresses);

test.each([
  ['http://insurer.example/', 'it is not an HTTPS address'],
  ['file:///drugs.json', 'it is not an HTTPS address'],
  ['https://a:b@insurer.example/', 'it has a user name or password'],
  ['https://0x7f.1/', '127.0.0.1 is a private or reserved address'],
  ['https://167772161/', '10.0.0.1 is a private or reserved address'],
  ['https://[::ffff:127.0.0.1]/', '::ffff:7f00:1 is a private or reserved address'],
])('the URL %s is refused as not a public HTTPS address', async (url, refusal) =>
  expect(await check(url)).toEqual({ refusal }),
);

test('a name is accepted only if all of its addresses are public', async () => {
  expect(await check('https://insurer.example/')).toEqual({ addresses: ['11.0.0.1'] });
  expect(await check('https://insurer.example/', ['11.0.0.1', '10.0.0.1'])).toHaveProperty('refusal');
});
