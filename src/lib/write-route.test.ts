import { expect, test } from 'bun:test';
import { findWriteRoute } from './write-route.ts';

const at = (ms) => new Date(ms).toISOString();

test.each([
  ['went through', true, { relayed: at(5), delivered: at(20) }],
  ['did not go through', false, { delivered: at(20) }],
  ['may not have gone through', false, { relayed: at(5), delivered: at(8_000) }],
  ['unknown whether', false, { relayed: at(5) }],
])('a write\'s timeline is described with "%s the queue"', (words, isQueue, times) => {
  expect(findWriteRoute({ committed: at(0), ...times })).toEqual({
    isQueue,
    text: expect.stringContaining(words),
  });
});
