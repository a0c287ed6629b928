import { beforeEach, expect, test } from 'bun:test';
import type { Principal } from '../../src/auth/principal.ts';
import type { Context } from '../../src/handlers/context.ts';
import { exportPlans } from '../../src/handlers/operations/export-plans.ts';
import { SharedLimit } from '../../src/limits/shared-limit.ts';
import { startRedis } from '../support/redis.ts';
import { until } from '../support/until.ts';
import { callerOf, startStore } from './own-store.ts';

const { store, create, replace, remove } = await startStore();

/** Three pages of 200 plans at most. A text in each looks like the end of a line. */
const plans = Array.from({ length: 401 }, (_, number) =>
  JSON.stringify({ number, planYear: 2025 + (number % 3), state: number % 400 ? 'OK' : 'TX', text: '}\n' }),
);
let revisions: string[] = [];
beforeEach(async () => {
  revisions = [];
  for (const [number, body] of plans.entries()) revisions.push(await create(`p${number}`, { body }));
});

const context = {
  store,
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

async function start(query: Partial<Parameters<typeof exportPlans>[0]['query']>, more = {}) {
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

test('with hasMarks, only the last line of an export says that it is complete', async () => {
  const isComplete = (await readPieces({ hasMarks: true })).map((piece) => piece.includes('"complete":true'));
  expect(isComplete).toEqual([false, false, false, true]);
});

test('each line has the revision of its plan on request', async () => {
  const lines = (await readPieces({ hasRevisions: true })).join('').trimEnd().split('\n');
  expect(lines.map((line) => JSON.parse(line))).toEqual(
    plans.map((plan, index) => ({ revision: Number(revisions[index]), plan: JSON.parse(plan) })),
  );
});

test('a filtered export sends only progress marks for pages without a match', async () => {
  const state = ['TX', 'NM'];
  expect((await readPieces({ state })).join('')).toBe(`${plans[0]}\n${plans[400]}\n`);
  expect((await readPieces({ state, planYear: [2026] })).join('')).toBe(`${plans[400]}\n`);
  expect(await readPieces({ state: ['NM'], hasMarks: true })).toEqual(
    Array(4).fill(expect.stringMatching(/^\{"token":.*\}\n$/)),
  );
});

/** Starts an export from a Redis that ends before the first page. */
async function startAndLoseRedis(query: Parameters<typeof start>[0]) {
  const redis = await startRedis();
  const body = await start(query, { store: redis.store, commitDeadlineMs: 0 });
  await redis.stop();
  return Array.fromAsync(body, decode);
}

const unavailable = expect.objectContaining({ status: 503 });

test('an export without marks fails if Redis is unreachable', async () => {
  await expect(startAndLoseRedis({})).rejects.toMatchObject({ code: 'unavailable' });
  expect(context.limits.exports.total).toBe(0);
});

test('an export with marks says where to continue if Redis is unreachable', async () => {
  const pieces = await startAndLoseRedis({ hasMarks: true });
  expect(pieces.map((piece) => JSON.parse(piece))).toEqual([{ token: '0.0', problem: unavailable }]);
});

test('an export with marks says where to continue if the server shuts down', async () => {
  const pieces = await readPieces({ hasMarks: true }, { closing: AbortSignal.abort() });
  const token = `${revisions.at(-1)}.0`;
  expect(pieces.map((piece) => JSON.parse(piece))).toEqual([{ token, problem: unavailable }]);
});

test('an export gives up its slot if its client cancels it, or reads nothing', async () => {
  await (await start({})).cancel();
  const reader = (await start({ hasMarks: true }, { streamIdleMs: 1 })).getReader();
  await reader.read();
  await until('the slot is free', 20_000, async () => context.limits.exports.total === 0);
  const mark = JSON.parse(decode((await reader.read()).value));
  const token = `${revisions.at(-1)}.${revisions[199]}`;
  expect(mark).toMatchObject({ token, problem: { type: 'urn:planbase:problem:stalled' } });
});

test('an export has the plans that exceed the bytes left in their pages', async () => {
  // A page has 256 KiB, so the first of these needs one to itself.
  for (const [index, size] of [300_000, 1, 200_000, 200_000, 1].entries())
    revisions.push(await create(`sized-${index}`, { body: JSON.stringify({ text: 'x'.repeat(size) }) }));
  const lines = (await readPieces({ hasRevisions: true })).join('').trimEnd().split('\n');
  expect(lines.map((line) => `${JSON.parse(line).revision}`)).toEqual(revisions);
});

test('a plain export has every plan that exists throughout it, once', async () => {
  const reader = (await start({})).getReader();
  let text = decode((await reader.read()).value);
  const edited = (number: number) => JSON.stringify({ number, isEdited: true });
  for (const number of [0, 300, 400]) await replace(`p${number}`, { body: edited(number) });
  await remove('p301');
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) text += decode(piece.value);
  const expected = plans.with(300, edited(300)).with(400, edited(400)).toSpliced(301, 1);
  expect(text).toBe(`${expected.join('\n')}\n`);
});

test('a plain export lists more than one page of IDs, and an ID once for each organization', async () => {
  const more = Array.from({ length: 700 }, (_, number) => `p${number}`);
  await Promise.all(more.map((id) => create(id, { org: 'other', caller: callerOf('other') })));
  expect((await readPieces({})).join('').trimEnd().split('\n')).toHaveLength(plans.length + more.length);
});
