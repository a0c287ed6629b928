import { expect, test } from 'bun:test';
import { SharedLimit } from '../limits/shared-limit.ts';
import type { Context } from './context.ts';
import { acquireSlot } from './limits.ts';

test('each organization and each administrator has its own slots, which a disconnect does not free', () => {
  const exports = new SharedLimit({ maxPerCaller: 1, maxTotal: 3 });
  const context = { hasOrgs: true, limits: { exports } } as Context;
  const connection = new AbortController();
  const acquire = (org: string, subject: string, ...scopes: string[]) => {
    const principal = { org, subject, issuer: 'i', scopes: new Set(scopes), expiresAtS: 0 };
    return acquireSlot(context, 'exports', { principal, signal: connection.signal });
  };
  const failure = (code: string) => expect.objectContaining({ code, retryAfterS: 5 });
  const slot = acquire('a', 'one');
  expect(() => acquire('a', 'two')).toThrow(failure('too-many-requests'));
  acquire('a', 'two', 'plans:admin');
  acquire('b', 'one');
  expect(() => acquire('c', 'one')).toThrow(failure('unavailable'));
  connection.abort();
  expect(exports.total).toBe(3);
  slot.dispose();
  expect(() => acquire('a', 'too late')).toThrow('disconnected');
  expect(exports.total).toBe(2);
});
