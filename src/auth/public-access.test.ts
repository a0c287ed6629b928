import { expect, test } from 'bun:test';
import { parseNetworks } from '../lib/networks.ts';
import { createPublicAccess, toAnonymous } from './public-access.ts';

const forwarded = { 'x-forwarded-for': '198.51.100.7' };

test.each([
  ['logged once if no proxy is trusted', undefined, forwarded, 1],
  ['logged once if only another proxy is trusted', '10.0.0.0/8', forwarded, 1],
  ['not logged for a trusted proxy', '127.0.0.1', forwarded, 0],
  ['not logged for a direct request', undefined, {}, 0],
])('the warning about TRUSTED_PROXIES is %s', (_, proxies, headers, count) => {
  const warnings = [];
  const logger = { warn: ({ advice }) => warnings.push(advice) };
  const access = createPublicAccess('example.com', proxies && parseNetworks(proxies), logger);
  for (const peer of ['127.0.0.1', '::ffff:127.0.0.1']) toAnonymous(access, peer, new Headers(headers));
  expect(warnings).toEqual(Array(count).fill(expect.stringContaining('TRUSTED_PROXIES')));
});
