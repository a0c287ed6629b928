import { expect, test } from 'bun:test';
import { BodyScreen } from './body-screen.ts';
import { judgeBody } from './body-verdict.ts';
import { checkQuoteRequest as check } from './generated/validators.js';

const screen = new BodyScreen();
const ask = (text, owner = 'a', signal = new AbortController().signal) =>
  screen.findRefusal({ bytes: Buffer.from(text), check, hint: 'A hint.' }, owner, signal);

test('screening a body in a worker gives the same verdict as on the main thread', async () => {
  const refused = ['{"people":', '{} {}', '{"people":[],"people":[]}', '[]', '{"people":[{}],"a":1}'];
  expect(await Promise.all([...refused, '{"people":[{"age":40}]}'].map((text) => ask(text, text)))).toEqual([
    ...refused.map((text) => judgeBody(Buffer.from(text), check, 'A hint.')),
    undefined,
  ]);
});

test('owners take turns, and the body of a client that is gone is skipped', async () => {
  const order = [];
  await Promise.all([...'aaab'].map((owner) => ask('{}', owner).then(() => order.push(owner))));
  expect(order.join('')).toBe('abaa');
  await expect(ask('{}', 'a', AbortSignal.abort())).rejects.toThrow('disconnected');
});
