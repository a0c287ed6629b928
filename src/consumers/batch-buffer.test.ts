import { expect, test } from 'bun:test';
import { BatchBuffer, type Delivery } from './batch-buffer.ts';
import { Retries } from './batch-retries.ts';

function delivery(key: string, more: Partial<Delivery> = {}): Delivery {
  return {
    key,
    revision: '1',
    trace: '',
    isUrgent: false,
    mayRepeat: false,
    deliveredMs: 0,
    async reject() {},
    ack() {},
    requeue() {},
    lost: () => false,
    ...more,
  };
}

const newBuffer = (...deliveries: Delivery[]) => {
  const buffer = new BatchBuffer();
  for (const each of deliveries) buffer.add(each);
  return buffer;
};
const keys = (groups: readonly { readonly key: string }[]) => groups.map(({ key }) => key);

test('groups messages about the same plan at the position of the first', async () => {
  const buffer = newBuffer(delivery('a'), delivery('b'), delivery('a', { mayRepeat: true }));
  expect(buffer.size).toBe(3);
  const groups = await buffer.take(10);
  expect(groups.map(({ key, deliveries, mayRepeat }) => [key, deliveries.length, mayRepeat])).toEqual([
    ['a', 2, true],
    ['b', 1, false],
  ]);
  expect(buffer.size).toBe(0);
});

test('puts returned groups first, merged with messages that arrived meanwhile', async () => {
  const buffer = newBuffer(delivery('a'), delivery('b'));
  const [a, b] = await buffer.take(2);
  buffer.add(delivery('c'));
  buffer.add(delivery('b'));
  if (a && b) buffer.putBack([a, b, a]);
  const groups = await buffer.take(10);
  expect(groups.map(({ key, deliveries }) => [key, deliveries.length])).toEqual([
    ['a', 2],
    ['b', 2],
    ['c', 1],
  ]);
});

test('the batch buffer releases an urgent message without waiting for more', async () => {
  const buffer = newBuffer(delivery('a', { isUrgent: true }), delivery('b'));
  expect(keys(await buffer.take(10, { waitMs: 60_000, lingerMs: 60_000 }))).toEqual(['a', 'b']);
});

test('the batch buffer does not stop collecting before collectUntil', async () => {
  for (let i = 0; i < 20; i++) {
    const dueMs = performance.now() + 1 + i / 20;
    await newBuffer(delivery('a')).take(10, { collectUntil: dueMs });
    expect(performance.now()).toBeGreaterThanOrEqual(dueMs);
  }
});

test('the batch buffer collects until its deadline, an urgent message, or a backlog', async () => {
  const laterMs = performance.now() + 60_000;
  for (const [count, more] of [
    [50, {}],
    [2, { isUrgent: true }],
  ] as const) {
    const buffer = newBuffer(delivery('1'));
    const taken = buffer.take(100, { waitMs: 60_000, collectUntil: laterMs });
    for (let i = 2; i <= count; i++) buffer.add(delivery(`${i}`, more));
    expect(await taken).toHaveLength(count);
  }
  expect(
    keys(
      await newBuffer(delivery('a')).take(3, {
        waitMs: 60_000,
        collectUntil: performance.now() - 1,
        lingerMs: 60_000,
      }),
    ),
  ).toEqual(['a']);
});

test('the batch buffer stops collecting when it is woken', async () => {
  const buffer = newBuffer(delivery('a'));
  const taken = buffer.take(10, { collectUntil: performance.now() + 60_000 });
  buffer.wake();
  expect(keys(await taken)).toEqual(['a']);
});

test('takes a message that arrives after others were dropped', async () => {
  const buffer = newBuffer();
  const taken = buffer.take(10, { waitMs: 60_000 });
  buffer.dropLost();
  buffer.add(delivery('a'));
  expect(keys(await taken)).toEqual(['a']);
});

test('the batch buffer releases messages about a single plan without waiting for more', async () => {
  const buffer = newBuffer(delivery('a'), delivery('a'));
  expect(keys(await buffer.take(10, { waitMs: 60_000, lingerMs: 60_000 }))).toEqual(['a']);
});

test('drops messages that the broker has taken back', async () => {
  const buffer = newBuffer(
    delivery('a', { lost: () => true }),
    delivery('a'),
    delivery('b', { lost: () => true }),
  );
  buffer.dropLost();
  expect(buffer.size).toBe(1);
  expect(keys(buffer.drain())).toEqual(['a']);
});

test('retries failed groups with their new messages, the latest failure last', async () => {
  const buffer = newBuffer(delivery('a'), delivery('b'), delivery('c'));
  const retries = new Retries();
  expect(retries.isEmpty).toBe(true);
  const taken = await buffer.take(3);
  const beforeMs = performance.now();
  retries.record(taken, toGroups('a', 'b'));
  expect(retries.dueMs).toBeGreaterThan(beforeMs + 1);
  buffer.add(delivery('a'));
  expect(keys(retries.absorb(toGroups('b', 'd')))).toEqual(['d']);
  const tried = retries.next(1, buffer);
  expect(tried.map(({ key, deliveries, mayRepeat }) => [key, deliveries.length, mayRepeat])).toEqual([
    ['a', 2, true],
  ]);
  expect(buffer.size).toBe(0);
  retries.record(tried, tried);
  expect(keys(retries.next(5, buffer))).toEqual(['b', 'a']);
  retries.record(retries.next(5, buffer), []);
  expect([retries.isEmpty, retries.dueMs]).toEqual([true, Number.POSITIVE_INFINITY]);
});

const toGroups = (...plans: string[]) =>
  plans.map((key) => ({ key, deliveries: [delivery(key)], mayRepeat: false }));
