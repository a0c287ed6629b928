import { expect, spyOn, test } from 'bun:test';
import plan from '../../examples/plan.json' with { type: 'json' };
import { listRatesIn, toPlanCard } from '../../src/plan/rating/rate-card.ts';
import { until } from '../../test/support/until.ts';
import { Change } from './change.ts';
import { CountyCards } from './county-cards.ts';
import { CountyYears } from './county-years.ts';
import { Holding } from './holding.ts';

const makeHolding = () =>
  new Holding({ store: { logger: { debug() {} } } }, 'example.com', {
    catchUp: async () => {},
    onLoaded() {},
  });
const { signal } = new AbortController();
const load = (holding, key, entry, { lane = 'counties', isAnonymous = false } = {}) =>
  holding.load(
    { key, lane, create: typeof entry === 'function' ? entry : () => entry },
    { signal, isAnonymous },
  );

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

const soldIn = (...counties) =>
  new Change('plan', { plan: { planYear: 2027, premiums: [{ counties }] }, revision: 1 });

test('the market cache keeps at most 256 empty entries, which never evict others', async () => {
  const holding = makeHolding();
  const entries = [makeEntry(100), ...Array.from({ length: 300 }, () => makeEntry(0))];
  for (const [at, entry] of entries.entries()) await load(holding, `${at}`, entry);
  holding.apply(soldIn('48201'));
  expect(entries.filter(({ changes }) => changes > 0)).toEqual([entries[0], ...entries.slice(-256)]);
  expect(holding.bytes).toBe(257 * 1_024 + 110);
  while (holding.evict());
  expect(holding.bytes).toBe(0);
});

test('a county loads while a state is still loading, and both receive plan changes', async () => {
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

test('a county gets the same rates from a plan change as from a full load', () => {
  const premiums = [
    { ratingArea: 1, counties: ['48001', '48003', '48003'], zipCodes: { 48001: ['758'] } },
    { ratingArea: 2, counties: ['48003'], zipCodes: { 48005: ['759'] } },
  ];
  const change = new Change('plan', { plan: { ...plan, premiums }, revision: 1 });
  const { rates } = toPlanCard({ ...plan, premiums });
  for (const county of ['48001', '48003', '48005', '48007'])
    expect(change.pickRatesIn(rates, county)).toEqual(listRatesIn(rates, county));
});

test('cached counties share plan cards, leave a list in use unchanged, and free deleted plans', async () => {
  const holding = makeHolding();
  class Empty extends CountyCards {
    async load() {}
  }
  const counties = ['48001', '48003', '48005'].map((county) => new Empty(holding.cards, county, 2027));
  for (const [at, entry] of counties.entries()) await load(holding, `${at}`, entry);
  const emptyBytes = holding.bytes;
  const write = (objectId, revision, price, planYear = 2027) => {
    const premiums = [
      { ratingArea: 1, counties: ['48001', '48003'], prices: { 0: price } },
      { ratingArea: 2, counties: ['48005'], prices: { 0: 2 * price } },
    ];
    const benefits = [{ objectId: `${objectId}/x`, code: 'x-ray', covered: true, copay: 5 }];
    holding.apply(
      new Change(objectId, { plan: { ...plan, objectId, planYear, premiums, benefits }, revision }),
    );
  };
  const describe = (cards) => cards.map(({ plan, rates }) => [plan.objectId, rates[0].byAge[0]]);
  write('b', 1, 100);
  write('a', 2, 100);
  const [first, second, third] = counties.map((each) => each.list());
  expect(first[0]).toBe(second[0]);
  expect(first[0].plan.rates).toBe(first[1].plan.rates);
  expect(first[0].plan.benefits['x-ray']).toBe(first[1].plan.benefits['x-ray']);

  write('a', 3, 150);
  expect(describe(third)).toEqual([
    ['a', 200_00],
    ['b', 200_00],
  ]);
  expect(describe(counties[2].list())).toEqual([
    ['a', 300_00],
    ['b', 200_00],
  ]);
  write('a', 4, 150, 2028);
  expect(describe(counties[0].list())).toEqual([['b', 100_00]]);
  holding.apply(new Change('b', undefined));
  expect(holding.bytes).toBe(emptyBytes);
});

test('the years of a county are loaded again once it is unknown whether one of them still has plans', async () => {
  const holding = makeHolding();
  class Empty extends CountyYears {
    async load() {}
  }
  await load(holding, 'years', new Empty('48001'));
  const write = (id, planYear) =>
    holding.apply(new Change(id, planYear && { plan: { planYear, premiums: [{ counties: ['48001'] }] } }));
  const ids = Array.from({ length: 17 }, (_, at) => `${at}`);
  for (const id of ids) write(id, 2027);
  write('other', 2026);
  for (const id of ids) write(id, 2027);
  expect(holding.find('years', false).list()).toEqual([2027, 2026]);
  write('other', undefined);
  for (const id of ids.slice(0, 15)) write(id, undefined);
  expect(holding.find('years', false).list()).toEqual([2027]);
  write('15', undefined);
  expect(holding.find('years', false)).toBeUndefined();
  expect(holding.bytes).toBe(0);
});

const minutesLater = (minutes) =>
  spyOn(performance, 'now').mockReturnValue(performance.now() + 60_000 * minutes);

test('after ten minutes, a county answers while it is compared with the index, and until it is loaded again', async () => {
  const holding = makeHolding();
  const premiums = [{ ratingArea: 1, counties: ['48001'], prices: { 0: 100 } }];
  const write = (revision) =>
    new Change('a', { plan: { ...plan, objectId: 'a', planYear: 2027, premiums }, revision });
  let [comparisons, failures] = [0, 0];
  let hasIndex = true;
  class Found extends CountyCards {
    agreesWithIndex = async () => ++comparisons < 0;
    async load() {
      const card = holding.cards.get('a');
      if (card) this.apply(write(card.revision));
      if (!hasIndex) throw new Error(`no index ${++failures}`);
    }
  }
  const first = await load(holding, 'cards', () => new Found(holding.cards, '48001', 2027));
  holding.apply(write(1));
  const { bytes } = holding;
  holding.apply(write(2));
  const card = holding.cards.get('a');
  const find = () => holding.find('cards', false);

  hasIndex = false;
  using clock = minutesLater(11);
  await until('a load has failed', 5_000, async () => find() === first && failures > 0);
  expect({ isSameEntry: find() === first, comparisons }).toEqual({ isSameEntry: true, comparisons: 1 });

  hasIndex = true;
  clock.mockReturnValue(performance.now() + 60_000);
  await until('it is loaded again', 5_000, async () => find() !== first);
  expect({ isSameCard: find().list()[0].plan === card, comparisons, bytes: holding.bytes }).toEqual({
    isSameCard: true,
    comparisons: 2,
    bytes,
  });
  while (holding.evict());
  expect(holding.bytes).toBe(0);
});

test('a partly loaded cache entry is completed once, whether or not anyone waits for it', async () => {
  const holding = makeHolding();
  const created = [];
  const create = (key) => (isReview) => {
    created.push(key);
    return { ...makeEntry(1), isPartial: !isReview };
  };
  for (const key of ['unasked', 'asked']) await load(holding, key, create(key));
  await Promise.all([holding.untilComplete('asked'), holding.untilComplete('asked')]);
  expect(created).toEqual(['unasked', 'asked', 'unasked', 'asked']);
  expect(['unasked', 'asked'].map((key) => holding.find(key, false).isPartial)).toEqual([false, false]);
});

test('what signed-in callers no longer use is evicted before what anonymous callers do, and ends after four days', async () => {
  const holding = makeHolding();
  await load(holding, 'signed in', makeEntry(1));
  using clock = minutesLater(11);
  await load(holding, 'anonymous', makeEntry(2), { isAnonymous: true });
  holding.evict();
  expect(holding.bytes).toBe(1_026);
  const dayMs = 86_400_000;
  clock.mockReturnValue(performance.now() + 3 * dayMs);
  holding.find('anonymous', true);
  holding.expire(performance.now() + 3 * dayMs);
  expect(holding.bytes).toBe(1_026);
  holding.expire(performance.now() + 5 * dayMs);
  expect(holding.bytes).toBe(0);
});
