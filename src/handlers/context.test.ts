import { expect, test } from 'bun:test';
import type { Principal } from '../auth/principal.ts';
import { type Context, toCaller } from './context.ts';

const principal = (org: string | undefined, ...scopes: readonly string[]): Principal => ({
  subject: 's',
  issuer: 'i',
  org,
  ...(org === undefined && { orgFault: 'The token has no `tenant` claim.' }),
  scopes: new Set(scopes),
  expiresAtS: 1,
});
const of = (hasOrgs: boolean) => ({ hasOrgs }) as Context;

test('a token without organization is refused with the reason', () => {
  expect(() => toCaller(of(true), principal(undefined, 'plans:read'))).toThrow(
    expect.objectContaining({ code: 'foreign-org', detail: expect.stringContaining('no `tenant` claim') }),
  );
});

test('a token sees all plans if it has the scope plans:admin, or if organizations are not separated', () => {
  const all = { org: undefined, all: true };
  expect(toCaller(of(true), principal(undefined, 'plans:admin'))).toEqual(all);
  expect(toCaller(of(false), principal(undefined, 'plans:read'))).toEqual({ ...all, hasOneIdSpace: true });
  expect(toCaller(of(true), principal('a', 'plans:read'))).toEqual({ org: 'a', all: false });
});

test('the header Organization restricts an operator, and gives nobody else more', () => {
  const naming = (namedOrg: string, given: Principal) => toCaller(of(true), { ...given, namedOrg });
  expect(naming('b', principal('a', 'plans:admin'))).toEqual({ org: 'b', all: false });
  expect(naming('a', principal('a', 'plans:read'))).toEqual({ org: 'a', all: false });
  for (const given of [principal('a', 'plans:read'), { ...principal('a', 'plans:admin'), isAnonymous: true }])
    expect(() => naming('b', given)).toThrow(expect.objectContaining({ code: 'foreign-org' }));
});
