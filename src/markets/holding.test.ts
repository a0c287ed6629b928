import { expect, test } from 'bun:test';
import plan from '../../test/fixtures/plan.json' with { type: 'json' };
import { toPlanCard, toRateCard } from '../plan/rating/rate-card.ts';
import { Change } from './change.ts';
import { CountyYears } from './county-years.ts';
import { Holding } from './holding.ts';

const makeHolding = () => new Holding({}, 'example.com', { catchUp: async () => {}, onLoaded() {} });
const { signal } = new AbortController();
const load = (holding, key, entry, { lane = 'counties', isAnonymous = false } = {}) =>
  holding.load(key, () => entry, lane, { signal, isAnonymous });

const makeEntry = (bytes, load = async () => {}) => ({
  bytes,
  changes: 0,
  places: ['48201'],
  plans: new Map(),
  load,
  apply() {
    this.changes += 1;
    if (this.bytes > 0) this.bytes += 10;
  },
});

const soldIn = (...counties) => new Change('plan', { planYear: 2027, premiums: [{ counties }] });

test('keeps few empty entries, which never displace others', async () => {
  const holding = makeHolding();
  const entries = [makeEntry(100), ...Array.from({ length: 300 }, () => makeEntry(0))];
  for (const [at, entry] of entries.entries()) await load(holding, `${at}`, entry);
  holding.apply(soldIn('48201'));
  expect(entries.filter(({ changes }) => changes > 0)).toEqual([entries[0], ...entries.slice(-256)]);
  expect(holding.bytes).toBe(257 * 1_024 + 110);
  while (holding.evict());
  expect(holding.bytes).toBe(0);
});

test('loads a county while a state is loading, and gives both the changes', async () => {
  const holding = makeHolding();
  const { promise, resolve } = Promise.withResolvers();
  const [state, county] = [makeEntry(1, () => promise), makeEntry(1)];
  const loading = load(holding, 'state', state, { lane: 'states' });
  await load(holding, 'county', county);
  holding.apply(soldIn('48201'));
  resolve();
  await loading;
  expect([state.changes, county.changes]).toEqual([1, 1]);
});

test('evicts what only anonymous callers have used first', async () => {
  const holding = makeHolding();
  await load(holding, 'signed in', makeEntry(1));
  await load(holding, 'both', makeEntry(1), { isAnonymous: true });
  holding.find('both', false);
  await load(holding, 'anonymous', makeEntry(1), { isAnonymous: true });
  holding.evict();
  expect(['signed in', 'both', 'anonymous'].filter((key) => holding.find(key, true))).toEqual([
    'signed in',
    'both',
  ]);
});

test('a change visits only the counties in which the plan is or was sold', async () => {
  const holding = makeHolding();
  const visited = [];
  class Watched extends CountyYears {
    async load() {}
    apply(change) {
      visited.push(...this.places);
      super.apply(change);
    }
  }
  for (const county of ['48001', '48003', '48005']) await load(holding, county, new Watched(county));
  const emptyBytes = holding.bytes;
  const visit = (change) => {
    holding.apply(change);
    return visited.splice(0);
  };
  expect(visit(soldIn('48001'))).toEqual(['48001']);
  expect(visit(soldIn('48003'))).toEqual(['48001', '48003']);
  expect(visit(new Change('plan', undefined))).toEqual(['48003']);
  expect(visit(new Change('plan', undefined))).toEqual([]);
  expect(holding.bytes).toBe(emptyBytes);
});

test('a change has the same rate cards as a load', () => {
  const premiums = [
    { ratingArea: 1, counties: ['48001', '48003', '48003'], zipCodes: { 48001: ['758'] } },
    { ratingArea: 2, counties: ['48003'], zipCodes: { 48005: ['759'] } },
  ];
  const change = new Change('plan', { ...plan, premiums });
  for (const county of ['48001', '48003', '48005', '48007'])
    expect(change.rateCardIn(county)).toEqual(toRateCard(toPlanCard({ ...plan, premiums }), county));
});
