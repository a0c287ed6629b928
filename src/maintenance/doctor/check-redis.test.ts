import { expect, test } from 'bun:test';
import { toCli } from './check-redis.ts';

test.each([
  [undefined, 'redis-cli -h primary -p 6380'],
  ['::1:6379', 'redis-cli -h ::1'],
  ['a$b:7000', "redis-cli -h 'a$b' -p 7000"],
])('the command for the server at %s is safe to paste', (address, command) => {
  expect(toCli(new URL('redis://primary:6380'), undefined, address)).toBe(command);
});
