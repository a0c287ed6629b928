import { expect, test } from 'bun:test';
import { splitName } from './names.ts';

test.each([
  ['Ada M. Alder', 'Ada', 'alder', 'ada alder'],
  ['ALDER, Ada M.', 'Ada', 'alder', 'ada alder'],
  ['Ben Birch, Jr.', 'Ben', 'birch', 'ben birch jr'],
  ['Birch III, Ben', 'Ben', 'birch', 'ben birch iii'],
  ['José N', 'José', 'n', 'jose n'],
  ['', '', '', ''],
])('splits the name %j into a first and a last name', (name, first, last, words) => {
  const parts = splitName(name);
  expect([parts.written, parts.last, parts.words.join(' ')]).toEqual([first, last, words]);
});
