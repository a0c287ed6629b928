import { expect, test } from 'bun:test';
import { extractBearer } from './security.ts';

const token = 'aA0-._~+/==';

test.each(['Bearer ', 'bearer ', 'BEARER ', 'bEaReR ', `Bearer${' '.repeat(50)}`])(
  'extracts the token after %p',
  async (scheme) => {
    expect(await extractBearer(scheme + token)).toBe(token);
  },
);

test.each([
  'Bearer',
  'Bearer ',
  `Bearer${token}`,
  `Bearer\t${token}`,
  `Bearer ${token} x`,
  `Bearer ${token}, x`,
  'Bearer a=b',
  'Bearer "a"',
  'Bearer é',
  `Basic ${token}`,
  `Basic Bearer ${token}`,
  `access_token=${token}`,
])('finds no token in %p', async (authorization) => {
  expect(await extractBearer(authorization)).toBeUndefined();
});
