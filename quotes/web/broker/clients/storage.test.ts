import { expect, test } from 'bun:test';
import { saveHousehold } from './changes.ts';
import { firstVersion, firstVersionQuery } from './list.fixture.ts';
import { createStore } from './storage.ts';

function makeStorage(initial = {}) {
  const items = new Map<string, string>(Object.entries(initial));
  const storage = {
    items,
    isFull: false,
    getItem: (name) => items.get(name) ?? null,
    removeItem: (name) => void items.delete(name),
    setItem(name, text) {
      if (storage.isFull) throw new DOMException('full', 'QuotaExceededError');
      items.set(name, text);
    },
  };
  return storage;
}

const openTab = (site, tab = makeStorage()) => createStore('list', (place) => (place === 'tab' ? tab : site));
const add = (name: string) => (list) =>
  saveHousehold(list, undefined, name, { query: 'age=40', savedOn: '2026-11-27' });
const names = (store) => store.read().list.clients.map(({ name }) => name);

test('a list outlasts a reload, but the tab only on request, and can be forgotten', () => {
  const [site, tab] = [makeStorage(), makeStorage()];
  openTab(site, tab).change(add('Al'));
  const store = openTab(site, tab);
  expect([names(store), store.read().isKept, site.items.size]).toEqual([['Al'], false, 0]);
  store.change((list) => list, true);
  expect([names(openTab(site)), store.read().isKept, tab.items.size]).toEqual([['Al'], true, 0]);
  store.forget();
  expect([names(store), site.items.size]).toEqual([[], 0]);
});

test('two tabs lose none of each other’s clients', () => {
  const site = makeStorage();
  const [one, other] = [openTab(site), openTab(site)];
  one.change(add('Al'));
  other.change(add('Bo'), true);
  one.change(add('Cy'), true);
  other.change(add('Di'));
  expect(names(one)).toEqual(['Al', 'Cy', 'Bo', 'Di']);
});

test('a client keeps their ID when their tab’s list joins another, and while it cannot be stored', () => {
  const site = makeStorage();
  const [one, other] = [openTab(site), openTab(site)];
  const listIds = (store) => store.read().list.clients.map(({ id }) => id);
  one.change(add('Al'));
  site.isFull = true;
  other.change(add('Bo'), true);
  const ids = [...listIds(one), ...listIds(other)];
  site.isFull = false;
  for (const store of [other, one]) store.change((list) => list, true);
  expect([listIds(other), new Set(ids).size]).toEqual([ids, 2]);
});

test('each account has its own list, and one without an account moves only on request', () => {
  const [site, tab] = [makeStorage(), makeStorage()];
  openTab(site, tab).change(add('Al'), true);
  const [alice, bob] = ['alice', 'bob'].map((name) =>
    createStore(name, (place) => (place === 'tab' ? tab : site), 'list'),
  );
  expect([names(alice), alice.read().earlier.clients.length]).toEqual([[], 1]);
  alice.moveEarlier();
  expect([names(alice), alice.read().isKept]).toEqual([['Al'], true]);
  expect([names(bob), bob.read().earlier]).toEqual([[], undefined]);
});

test('full browser storage is reported, and the change is stored once there is room', () => {
  const site = makeStorage();
  const store = openTab(site);
  store.change(add('Al'), true);
  site.isFull = true;
  expect(store.change(add('Bo'))).toBe(false);
  expect([names(store), store.read().fault]).toEqual([['Al', 'Bo'], expect.stringContaining('full')]);
  site.isFull = false;
  openTab(site).change(add('Cy'));
  store.change(add('Di'));
  expect([names(openTab(site)), store.read().fault]).toEqual([['Al', 'Cy', 'Bo', 'Di'], undefined]);
});

test('blocked browser storage is reported, and the client list works in memory', () => {
  const store = createStore('list', () => {
    throw new DOMException('denied', 'SecurityError');
  });
  store.change(add('Al'), true);
  expect(store.read()).toMatchObject({
    fault: expect.stringContaining('blocked'),
    isKept: false,
    earlier: undefined,
  });
  expect(names(store)).toEqual(['Al']);
});

test.each(['{', '{"format":"planbase-clients","version":4}'])(
  'the unreadable client list %s is never overwritten',
  (list) => {
    const site = makeStorage({ list });
    const store = openTab(site);
    expect([store.change(add('Al')), store.change(add('Bo'), true)]).toEqual([false, false]);
    expect([site.items.get('list'), store.read().fault]).toEqual([
      list,
      expect.stringContaining('cannot be opened'),
    ]);
  },
);

test('the clients of a list of version 1 move whole and once, and stay where they are until that has worked', () => {
  const site = makeStorage({ 'planbase-clients': JSON.stringify(firstVersion) });
  const store = openTab(site);
  site.isFull = true;
  store.moveEarlier();
  expect(store.read().earlier).toMatchObject({ clients: [{ name: 'Lee Former' }] });
  site.isFull = false;
  store.moveEarlier();
  expect(openTab(site).read()).toMatchObject({
    earlier: undefined,
    list: { clients: [{ name: 'Lee Former', saved: { query: firstVersionQuery, savedOn: '2026-12-26' } }] },
  });
});
