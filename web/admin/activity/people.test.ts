import { expect, test } from 'bun:test';
import { matchNames } from './people.ts';

const names = ['Ann Example', 'bob', 'Bobby Tran', 'José Núñez', 'Joann Example'];

test.each([
  ['Bob', ['bob']],
  ['ann', ['Ann Example']],
  ['jose nunez', ['José Núñez']],
  ['tran b', ['Bobby Tran']],
  ['example', ['Ann Example', 'Joann Example']],
  ['Carol', []],
  ['?', []],
])('the person "%s" can mean %j', (text, expected) => {
  expect(matchNames(names, text)).toEqual(expected);
});
