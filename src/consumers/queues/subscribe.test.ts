import { expect, test } from 'bun:test';
import { HeldMessage } from './subscribe.ts';

/** Returns a message with `parts` changes, and the calls that it makes to the broker and the session. */
function hold(parts: number) {
  const calls: string[] = [];
  const held = new HeldMessage(
    (error) => void calls.push(error ? 'requeue' : 'acknowledge'),
    parts,
    () => void calls.push('end'),
  );
  return { calls, parts: Array.from({ length: parts }, () => held.part()) };
}

test('acknowledges a message once all of its changes are acknowledged', () => {
  const { calls, parts } = hold(3);
  const [first, second, third] = parts;
  first?.ack();
  first?.ack();
  third?.ack();
  expect(calls).toEqual([]);
  second?.ack();
  expect(calls).toEqual(['acknowledge', 'end']);
  second?.requeue();
  expect([calls.length, second?.lost()]).toEqual([2, false]);
});

test('requeues the whole message when one of its changes is requeued', () => {
  const { calls, parts } = hold(2);
  const [first, second] = parts;
  first?.ack();
  second?.requeue();
  expect([calls, first?.lost()]).toEqual([['requeue', 'end'], true]);
  second?.ack();
  first?.requeue();
  expect(calls).toHaveLength(2);
});
