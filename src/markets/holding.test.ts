import { expect, test } from 'bun:test';
import { Holding } from './holding.ts';

const makeHolding = () => new Holding({}, 'example.com', { catchUp: async () => {}, onLoaded() {} });

const makeEntry = (bytes, load = async () => {}) => ({
  bytes,
  changes: 0,
  load,
  apply() {
    this.changes += 1;
    if (this.bytes > 0) this.bytes += 10;
  },
});

test('keeps few empty entries, which never displace others', async () => {
  const holding = makeHolding();
  const entries = [makeEntry(100), ...Array.from({ length: 300 }, () => makeEntry(0))];
  for (const [at, entry] of entries.entries()) await holding.load(`${at}`, () => entry, 'counties');
  holding.apply({ id: 'plan' });
  expect(entries.filter(({ changes }) => changes > 0)).toEqual([entries[0], ...entries.slice(-256)]);
  expect(holding.bytes).toBe(257 * 1_024 + 110);
  while (holding.evict());
  expect(holding.bytes).toBe(0);
});

test('loads a county while a state is loading, and gives both the changes', async () => {
  const holding = makeHolding();
  const { promise, resolve } = Promise.withResolvers();
  const [state, county] = [makeEntry(1, () => promise), makeEntry(1)];
  const loading = holding.load('state', () => state, 'states');
  await holding.load('county', () => county, 'counties');
  holding.apply({ id: 'plan' });
  resolve();
  await loading;
  expect([state.changes, county.changes]).toEqual([1, 1]);
});
