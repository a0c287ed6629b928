import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { join, parseQuery, split, toQuery } from '../../../web/address/query.ts';
import { keepHousehold } from './parameters.ts';
import { readShopper, writeAnswers, writeShopper } from './shopper.ts';

test("of a shopper's inputs, a link shows only ages, relationships, and who needs no coverage", () => {
  const flags = {
    usesTobacco: true,
    isPregnant: true,
    getsNoCredit: true,
    hasOtherPlan: true,
    isTribalMember: true,
    hasNoProgram: true,
  };
  const shopper = {
    people: [
      { age: 34, relationship: 'self', care: 'high', drugs: [{ rxcui: '617310', fills: 12 }], ...flags },
      { age: 8, relationship: 'dependent', pastUse: 'low', care: [], drugs: [], needsNoCoverage: true },
    ],
    income: 38_000,
    previousIncome: 41_000,
    householdSize: 4,
    hasExemption: true,
    services: ['mental-health'],
  } as const;
  const { shown, hidden } = split(toQuery(writeShopper(shopper)));
  expect(`${shown}`).toBe('age=34&age=8&needsNoCoverage=1&self=0&dependent=1');
  expect(readShopper(join(shown, hidden))).toEqual(shopper);
});

const id = (variant: string) => `a.org:11111TX0010001${variant}:2027`;

test.each([
  ['', 'currentPlan', '-06', ''],
  ['list=all', 'currentPlan', '-02', ''],
  ['', 'currentPlan', '-00', '-00'],
  ['zipCode=77004', 'plan', '-05', '-01'],
  ['county=48201', 'compare', '-03', '-01'],
  ['zipCode=77004', 'plan', '-00', '-00'],
  // These are about a plan, and not about a household.
  ['', 'plan', '-05', '-05'],
  ['list=all&county=48201', 'plan', '-05', '-05'],
] as const)('with "%s", a link has the %s of variant "%s" as "%s"', (rest, name, variant, inLink) => {
  const { shown, hidden } = split(toQuery({ [name]: id(variant) }, parseQuery(rest)));
  expect(shown.getAll(name)).toEqual([id(inLink)]);
  expect(join(shown, hidden).getAll(name)).toEqual([id(variant)]);
});

test('a new search keeps the household and the language', () => {
  const kept = 'zipCode=77004&age=40&income=38000&lang=es';
  expect(`${keepHousehold(parseQuery(`${kept}&view=compare&plan=a&issuer=Cedar`))}`).toBe(kept);
});

test('no private answer, and nothing that only such an answer offers, changes a link', () => {
  const secrets = fc.record({
    income: fc.nat().map(String),
    premiumMax: fc.constantFrom('', '490.85'),
    sort: fc.constantFrom('', 'yearlyCost'),
    coversDrugs: fc.subarray(['coversDrugs']),
    catastrophic: fc.subarray(['Catastrophic']),
    variant: fc.constantFrom('-01', '-02', '-03', '-04', '-05', '-06'),
  });
  const steps = {
    place: ({ income }) => ({ income, age: '45' }),
    renew: ({ variant }) => ({ currentPlan: id(variant) }),
    compare: ({ variant }) => ({ compare: id(variant) }),
    lowerPremiums: ({ premiumMax }) => ({ premiumMax }),
    features: ({ coversDrugs }) => ({ feature: [...coversDrugs, 'isHsaEligible'] }),
    levels: ({ catastrophic }) => ({ metalLevel: [...catastrophic, 'Bronze'] }),
    sort: ({ sort }) => ({ sort }),
    issuer: () => ({ issuer: 'Cedar' }),
  };
  const walk = (household, names) => {
    let query = parseQuery('zipCode=77004');
    return names.map((name) => {
      const { shown, hidden } = split(toQuery(steps[name](household), query));
      query = join(shown, hidden);
      return `${shown}`;
    });
  };
  const property = fc.property(
    secrets,
    secrets,
    fc.array(fc.constantFrom(...Object.keys(steps))),
    (one, other, names) => {
      expect(walk(one, names)).toEqual(walk(other, names));
    },
  );
  fc.assert(property, { seed: 1 });
});

test('a new income takes back the answers that depended on the old one, and no others', () => {
  const answered = parseQuery(
    'age=40&age=41&age=66&income=19000&premiumMax=300&hasNoProgram=0&hasNoProgram=1&hasNoProgram=2&wasDenied=0&getsNoCredit=0&getsNoCredit=1',
  );
  const before = readShopper(answered);
  const change = (changes) => toQuery(writeAnswers(before, { ...before, ...changes }), answered);
  expect(`${change({ income: 30_000 })}`).toBe(
    'age=40&age=41&age=66&getsNoCredit=1&hasNoProgram=2&income=30000',
  );
  expect(readShopper(change({ householdSize: 4 }))).toEqual({ ...before, householdSize: 4 });
  expect(writeAnswers({ ...before, income: undefined }, before)).toEqual(writeShopper(before));
});
