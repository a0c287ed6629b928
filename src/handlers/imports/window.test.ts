import { expect, test } from 'bun:test';
import type { Line } from '../../lib/json/lines.ts';
import { answerLines } from './window.ts';

test('an unexpected error ends the import, although no further line fits', async () => {
  const cancelled = Promise.withResolvers<void>();
  const failing = Promise.withResolvers<string>();
  async function* lines(): AsyncGenerator<Line> {
    for (let number = 1; ; number++) yield { number, bytes: new Uint8Array(10) } as Line;
  }
  const answers = answerLines(
    lines(),
    () => ({ answer: failing.promise, isLast: false }),
    async () => cancelled.resolve(),
    { lines: 1, bytes: 100 },
    60_000,
  );
  const reading = answers.getReader().read();
  await Bun.sleep(0);
  failing.reject(new Error('unexpected'));
  await expect(reading).rejects.toThrow('unexpected');
  await cancelled.promise;
});

async function* manyLines(): AsyncGenerator<Line> {
  for (let number = 1; number < 100; number++) yield { number, bytes: new Uint8Array(10), end: 0 };
}

test.each([
  [{ lines: 3, bytes: 100 }, 3],
  [{ lines: 9, bytes: 40 }, 4],
  [{ lines: 9, bytes: 1 }, 1],
])('within %j, %d lines are in flight, and blank lines are sent meanwhile', async (bounds, expected) => {
  let started = 0;
  const write = () => {
    started += 1;
    return { answer: new Promise<string>(() => {}), isLast: false };
  };
  const reader = answerLines(manyLines(), write, async () => {}, bounds, 1).getReader();
  do expect((await reader.read()).value).toEqual(Uint8Array.of(0x0a));
  while (started < expected);
  await reader.read();
  expect(started).toBe(expected);
  await reader.cancel();
});

test('no line is read after one that ends the import', async () => {
  const write = ({ number }: Line) => ({ answer: Promise.resolve(`${number}\n`), isLast: number === 2 });
  const answers = answerLines(manyLines(), write, async () => {}, { lines: 9, bytes: 100 }, 60_000);
  expect(await new Response(answers).text()).toBe('1\n2\n');
});
