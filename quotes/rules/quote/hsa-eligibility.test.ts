import { expect, test } from 'bun:test';
import { ask, makeMarket, makePlan } from '../market.fixture.ts';

const make = (variant) =>
  makePlan('11111TX0010001', 400, {
    variant,
    metalLevel: 'Expanded Bronze',
    planYear: 2027,
    attributes: { variant, hsaEligible: 'No' },
  });

test('a bronze plan that is bought off the exchange is HSA-eligible only if the exchange offers it, too', () => {
  const request = { exchange: 'off', filter: { isHsaEligible: true } };
  const count = (...plans) => ask([], request, { market: makeMarket(plans) }).total;
  expect({ both: count(make('00'), make('01')), alone: count(make('00')) }).toEqual({ both: 1, alone: 0 });
});
