import { expect, test } from 'bun:test';
import { toKey } from '../../../files/change-sets/undone.ts';
import { readEvents } from './read.ts';

const toTime = (second: number) => new Date(1_800_000_000_000 + 1_000 * second).toISOString();

test('merges the pages of change sets and of single writes without a gap', async () => {
  const seconds = Array.from({ length: 30 }, (_, at) => 30 - at);
  const isSingle = (second: number) => second % 7 === 0 || (second > 10 && second < 20);
  const send = async (_: string, path: string) => {
    const { pathname, searchParams: query } = new URL(path, 'http://planbase.invalid');
    if (pathname === '/v1/change-sets') {
      const left = seconds.filter((each) => !isSingle(each) && toTime(each) < (query.get('to') ?? '9'));
      const items = left
        .slice(0, 4)
        .map((each) => ({ changeSet: `${each}`, _org: 'a', lastAt: toTime(each) }));
      return Response.json({ items, isComplete: left.length <= 4 });
    }
    const left = seconds.filter((each) => isSingle(each) && each < Number(query.get('cursor') ?? 99));
    const items = left
      .slice(0, 3)
      .map((each) => ({ revision: each, _org: 'a', at: toTime(each), operation: 'patch' }));
    return Response.json({ items, cursor: left.length > 3 ? `${left[2]}` : undefined });
  };
  for (const count of [1, 9, 20, 30]) {
    const { events, hasMore } = await readEvents(send, count);
    expect(events.map(toKey)).toEqual(seconds.slice(0, count).map((each) => `a ${each}`));
    expect(hasMore).toBe(count < 30);
  }
});
