import { expect, test } from 'bun:test';
import { makeMarket, makePlan } from '../market.fixture.ts';
import { toCrosswalk } from './crosswalk.ts';
import { renew } from './renewal.ts';

test("someone over 30 who had a catastrophic plan gets last year's premium without stating an exemption", () => {
  const toId = (year) => `example.com:11111TX0010001-01:${year}`;
  const toMarket = (year, rate) =>
    makeMarket([makePlan('Young', rate, { metalLevel: 'Catastrophic', objectId: toId(year) })], year);
  const { previous } = renew({ people: [{ age: 45 }] }, toId(2026), {
    state: 'TX',
    before: toMarket(2026, 300),
    now: toMarket(2027, 350),
    crosswalk: toCrosswalk(),
  });
  expect(previous).toMatchObject({ objectId: toId(2026), premium: 300 });
});
