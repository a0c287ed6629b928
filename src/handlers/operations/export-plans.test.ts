import { expect, test } from 'bun:test';
import type { Principal } from '../../auth/principal.ts';
import { Failure } from '../../lib/failure.ts';
import { SharedLimit } from '../../limits/shared-limit.ts';
import { Names } from '../../names.ts';
import type { Context } from '../context.ts';
import { exportPlans } from './export-plans.ts';

const plans = ['{"a":1}', '{"b":2}', '{"c":"}\\n"}', '{"d":4}', '{"e":5}'];

/** A store with these plans, of which a page has two. Their revisions are 1, 2, and so on. */
const redis = {
  status: 'ready',
  hget: async () => String(plans.length),
  async fcall(_name: string, _keys: number, _key: string, _org: string, _all: string, after: string) {
    const from = Number(after);
    return plans.slice(from, from + 2).flatMap((plan, index) => [String(from + index + 1), plan]);
  },
};
const context = {
  store: { redis, names: new Names() },
  hasOrgs: false,
  limits: { exports: new SharedLimit({ maxPerCaller: 1, maxTotal: 1 }) },
  commitDeadlineMs: 10_000,
  streamIdleMs: 10_000,
  closing: new AbortController().signal,
} as unknown as Context;
const principal: Principal = { subject: 's', issuer: 'i', org: undefined, scopes: new Set(), expiresAtS: 0 };

/** Returns what the export sends at a time: a killed process may have sent any number of these pieces. */
async function readPieces(...args: Parameters<typeof start>) {
  return Array.fromAsync(await start(...args), decode);
}

const decode = (piece: Uint8Array | undefined) => new TextDecoder().decode(piece);

async function start(query: { readonly hasMarks?: boolean; readonly hasRevisions?: boolean }, more = {}) {
  const request = { query, principal, signal: new AbortController().signal };
  const { status, body } = await exportPlans(request as Parameters<typeof exportPlans>[0], {
    ...context,
    ...more,
  });
  expect(status).toBe(200);
  return body as ReadableStream<Uint8Array>;
}

test('an export that is cut between two pages ends within a line', async () => {
  const pieces = await readPieces({});
  expect(pieces.join('')).toBe(`${plans.join('\n')}\n`);
  expect(pieces).toHaveLength(4);
  for (let sent = 1; sent < pieces.length; sent += 1) {
    const last = pieces.slice(0, sent).join('').split('\n').at(-1) ?? '';
    expect(() => JSON.parse(last)).toThrow();
  }
});

test('with marks, only the last line of a complete export says so', async () => {
  const isComplete = (await readPieces({ hasMarks: true })).map((piece) => piece.includes('"complete":true'));
  expect(isComplete).toEqual([false, false, false, true]);
});

test('each line has the revision of its plan on request', async () => {
  const lines = (await readPieces({ hasRevisions: true })).join('').trimEnd().split('\n');
  expect(lines.map((line) => JSON.parse(line))).toEqual(
    plans.map((plan, index) => ({ revision: index + 1, plan: JSON.parse(plan) })),
  );
});

const fcall = () => Promise.reject(new Failure('unavailable', 'No answer.'));
const unreachable = { store: { ...context.store, redis: { ...redis, fcall } }, commitDeadlineMs: 0 };

test('an export without marks fails if Redis is unreachable', async () => {
  await expect(readPieces({}, unreachable)).rejects.toThrow();
  expect(context.limits.exports.total).toBe(0);
});

test.each([
  ['Redis is unreachable', unreachable],
  ['the server shuts down', { closing: AbortSignal.abort() }],
])('an export with marks says where to continue if %s', async (_, more) => {
  const marks = (await readPieces({ hasMarks: true }, more)).map((piece) => JSON.parse(piece));
  expect(marks).toEqual([{ token: '5.0', problem: expect.objectContaining({ status: 503 }) }]);
});

test('an export gives up its slot if its client cancels it, or reads nothing', async () => {
  await (await start({})).cancel();
  const reader = (await start({ hasMarks: true }, { streamIdleMs: 1 })).getReader();
  await reader.read();
  while (context.limits.exports.total > 0) await Bun.sleep(1);
  const mark = JSON.parse(decode((await reader.read()).value));
  expect(mark).toMatchObject({ token: '5.2', problem: { type: 'urn:planbase:problem:stalled' } });
});
