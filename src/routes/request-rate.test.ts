import { expect, spyOn, test } from 'bun:test';
import type { Principal } from '../auth/principal.ts';
import { RequestRate } from './request-rate.ts';

const caller = (org: string | undefined, subject = 's') => ({ issuer: 'i', subject, org }) as Principal;

test('limits each organization by itself, and says how many requests are left', () => {
  using clock = spyOn(performance, 'now').mockReturnValue(0);
  const rate = new RequestRate(2);
  const charge = (principal: Principal) => {
    const headers: Record<string, string | number> = {};
    rate.charge(principal, headers);
    return headers;
  };
  expect(charge(caller('a'))).toEqual({ 'ratelimit-policy': '"org";q=2;w=60', ratelimit: '"org";r=1;t=60' });
  expect(charge(caller('a', 'another person'))).toMatchObject({ ratelimit: '"org";r=0;t=60' });
  expect(() => charge(caller('a'))).toThrow(
    expect.objectContaining({
      answer: expect.objectContaining({
        status: 429,
        headers: expect.objectContaining({ 'retry-after': 60 }),
      }),
    }),
  );
  expect(charge(caller('b'))).toMatchObject({ ratelimit: '"org";r=1;t=60' });
  // A caller without an organization is limited by its token's subject.
  charge(caller(undefined));
  charge(caller(undefined));
  expect(() => charge(caller(undefined))).toThrow();
  expect(charge(caller(undefined, 'other'))).toMatchObject({ ratelimit: '"org";r=1;t=60' });
  expect(charge({ ...caller(undefined), issuer: 'other' })).toMatchObject({ ratelimit: '"org";r=1;t=60' });
  clock.mockReturnValue(59_500);
  expect(charge(caller('b'))).toMatchObject({ ratelimit: '"org";r=0;t=1' });
  clock.mockReturnValue(60_000);
  expect(charge(caller('a'))).toMatchObject({ ratelimit: '"org";r=1;t=60' });
});

const visitor = { issuer: '', subject: '192.0.2.1', org: 'o', isAnonymous: true } as Principal;

test('charges only anonymous callers for expensive work, and nothing for work that it refuses', () => {
  using _clock = spyOn(performance, 'now').mockReturnValue(0);
  const rate = new RequestRate(10);
  const headers: Record<string, string | number> = {};
  expect(rate.charge(caller('o'), headers).surcharge).toBeUndefined();
  rate.charge(visitor, headers).surcharge(5);
  expect(headers.ratelimit).toBe('"address";r=4;t=60');
  const detail = expect.stringContaining('this one counts as 6');
  expect(() => rate.charge(visitor, headers).surcharge(5)).toThrow(
    expect.objectContaining({
      answer: expect.objectContaining({ body: expect.objectContaining({ detail }) }),
    }),
  );
  expect(headers.ratelimit).toBe('"address";r=3;t=60');
  rate.charge(visitor, headers).surcharge(2);
  expect(headers.ratelimit).toBe('"address";r=0;t=60');
});

test('a request that costs more than the whole limit can be the first of a minute', () => {
  using _clock = spyOn(performance, 'now').mockReturnValue(0);
  const rate = new RequestRate(10);
  const { surcharge } = rate.charge(visitor, {});
  surcharge(30);
  surcharge(30);
  expect(() => rate.charge(visitor, {})).toThrow('too-many-requests');
});
