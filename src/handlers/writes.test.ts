import { expect, test } from 'bun:test';
import { createHash } from 'node:crypto';
import type { Principal } from '../auth/principal.ts';
import type { Context } from './context.ts';
import { parsePreferences } from './preferences.ts';
import { type ChangeRequest, toChange } from './writes.ts';

const principal: Principal = { issuer: 'i', subject: 's', org: 'o', scopes: new Set(), expiresAtS: 0 };
const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');

function describeChange(headers: ChangeRequest['headers'], refusal?: string) {
  const context = { hasOrgs: true, identity: { refusal } } as Context;
  const request = { principal, headers, params: { objectId: 'p' }, trace: '', signal: AbortSignal.abort() };
  return toChange(context, request, parsePreferences(undefined), { delete: true });
}

test('an idempotency key belongs to its caller and plan, in the form that Redis stores', () => {
  expect(describeChange({ 'idempotency-key': 'k', 'if-match': '"1"' }).idempotency).toEqual({
    key: sha256('["i","s","o","k","p",false]'),
    fingerprint: sha256('{"ifMatch":["1"],"delete":true}'),
    owner: 'o',
  });
});

test('a client may state for whom it writes without a reason', () => {
  expect(describeChange({ 'on-behalf-of': 'Zo%C3%AB' }).statedByClient).toEqual({ onBehalfOf: 'Zoë' });
});

test('a process with the engines of another store changes nothing', () => {
  expect(() => describeChange({}, 'another store')).toThrow(expect.objectContaining({ code: 'unavailable' }));
});
