/** Checks the advice against every plan of random markets, without the code that compares plans. */
import { expect, test } from 'bun:test';
import { makeRandom } from '../../../workshop/chaos/random.ts';
import { makeDrugData, statin, thinner } from '../drugs/drugs.fixture.ts';
import { conclude } from './conclusion.ts';
import { limits, makeRenewalMarkets, plan, quoteRenewal, toTestId } from './renewal.fixture.ts';

const names = ['A', 'B', 'C'].flatMap((insurer) => [1, 2, 3, 4].map((number) => insurer + number));
const rates = { Bronze: 400, Silver: 520, Gold: 560 };

/** Last year's plan is `A1`. In some markets, it has no successor. */
function makeMarkets({ integer, pick, chance }) {
  const plans = names.slice(chance(0.2) ? 1 : 0).map((name) => {
    const metalLevel = name[1] === '2' ? 'Silver' : pick(Object.keys(rates));
    const deductible = 500 * integer(0, metalLevel === 'Gold' ? 4 : 14);
    return plan(name, rates[metalLevel] + integer(0, 150), {
      ...(metalLevel !== 'Silver' && { metalLevel }),
      ...limits(deductible, integer(Math.max(deductible, 5000), 10_000)),
      attributes: { hsaEligible: chance(0.3) ? 'Yes' : 'No' },
    });
  });
  const toList = () => [[statin, 'GENERIC'], ...(chance(0.7) ? [[thinner, 'PREFERRED-BRAND']] : [])];
  const drugs = makeDrugData(Object.fromEntries(names.map((name) => [toTestId(name), toList()])));
  return makeRenewalMarkets(plans, { drugs });
}

function makeHousehold({ integer, pick, chance }) {
  const people = Array.from({ length: pick([1, 1, 2, 3]) }, () => ({
    age: integer(21, 63),
    pastUse: chance(0.7) ? pick(['low', 'medium', 'high']) : undefined,
    drugs: chance(0.2) ? [{ rxcui: thinner, price: pick([5, 400]) }] : undefined,
  }));
  const effectiveDate = pick(['2027-01-01', '2027-02-01', '2027-07-01']);
  return { people, income: people.length * integer(17_000, 70_000), effectiveDate, limit: names.length };
}

const toWorstCase = ({ worstCase, uncoveredCost = 0 }) => worstCase + uncoveredCost;
const coversDrugs = ({ drugs = [] }) => drugs.every(({ coverage }) => coverage === 'listed');
const beats = (one, other) =>
  one.expectedYearlyCost < other.expectedYearlyCost - 250 &&
  one.badYearCost <= other.badYearCost &&
  toWorstCase(one) <= toWorstCase(other) &&
  (coversDrugs(one) || !coversDrugs(other));

test('no plan beats the advised one, for 3,000 households', () => {
  const random = makeRandom(2027);
  const counts = { stay: 0, switch: 0, choose: 0 };
  for (let market = 0; market < 30; market++) {
    const markets = makeMarkets(random);
    for (let count = 0; count < 100; count++) {
      const { request, quote } = quoteRenewal(markets, makeHousehold(random));
      const { option, options } = conclude(request, quote);
      const held = quote.renewal.item;
      const advised = option?.item ?? held;
      counts[held === undefined ? 'choose' : option ? 'switch' : 'stay']++;
      const faults = [
        quote.items.some((item) => beats(item, advised)) && 'another plan beats it',
        option && held && !beats(advised, held) && 'it does not beat the successor',
        option &&
          held?.isHsaEligible &&
          !advised.isHsaEligible &&
          !option.losses.includes('hsa') &&
          'an HSA is lost',
        options.every(({ item }) => item.issuer === advised.issuer) && option && 'no other insurer is shown',
      ].filter(Boolean);
      if (faults.length > 0) throw new Error(`Market ${market}, ${JSON.stringify(request)}: ${faults}`);
    }
  }
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(200);
}, 120_000);
