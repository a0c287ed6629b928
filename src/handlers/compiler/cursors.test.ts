import { afterEach, beforeEach, expect, jest, test } from 'bun:test';
import { anonymous, SharedLimit } from '../../limits/shared-limit.ts';
import { cursorLifetimeMs, OpenCursors, openCursor, sealCursor } from './cursors.ts';

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

function setUp() {
  const cursors = new OpenCursors(new SharedLimit({ maxPerCaller: 2, maxTotal: 3 }));
  const closed: string[] = [];
  function open(caller: string): string {
    const slotId = cursors.open(caller);
    cursors.onClose(slotId, () => closed.push(slotId));
    return slotId;
  }
  return { cursors, closed, open };
}

test("a finished search's cursor stays for a minute outside the limit, and an unfinished one for five", () => {
  const { cursors, closed, open } = setUp();
  const [finished, unfinished] = [open('a'), open('a')];
  cursors.finish(finished);
  cursors.finish('a slot of another process');
  jest.advanceTimersByTime(59_999);
  expect({ closed, size: cursors.size }).toEqual({ closed: [], size: 1 });
  jest.advanceTimersByTime(1);
  expect({ closed, size: cursors.size }).toEqual({ closed: [finished], size: 1 });
  jest.advanceTimersByTime(cursorLifetimeMs - 60_000);
  expect({ closed, size: cursors.size }).toEqual({ closed: [finished, unfinished], size: 0 });
});

test("a caller at its limit gets the slots of its own finished searches, and never another's", () => {
  const { cursors, closed, open } = setUp();
  const [other, first, second] = [open('b'), open('a'), open('a')];
  for (const slotId of [other, second, first]) cursors.finish(slotId);
  open('a');
  expect(closed).toEqual([second]);
  open('a');
  expect(() => open('a')).toThrow('limit of 2');
  expect(closed).toEqual([second, first]);
});

test("a full process gives away the slot of anybody's finished search, but not of an unfinished one", () => {
  const { cursors, closed, open } = setUp();
  const [, finished] = [open('a'), open('b'), open('c')];
  cursors.finish(finished);
  open('d');
  expect(() => open('e')).toThrow('The server has reached its limit');
  expect(closed).toEqual([finished]);
});

test("anonymous callers that have used up their share get only each other's slots", () => {
  const { cursors, closed, open } = setUp();
  const [ofOrg, ofVisitor] = [open('a'), open(`${anonymous}1`)];
  for (const slotId of [ofOrg, ofVisitor]) cursors.finish(slotId);
  open(`${anonymous}2`);
  expect(() => open(`${anonymous}3`)).toThrow('The server has reached its limit');
  expect(closed).toEqual([ofVisitor]);
});

test('an exhausted scroll keeps its whole lifetime while no search needs its slot', () => {
  const { cursors, closed, open } = setUp();
  const scroll = open('a');
  cursors.exhaust(scroll);
  cursors.renew(scroll, 600_000);
  jest.advanceTimersByTime(599_999);
  expect({ closed, size: cursors.size }).toEqual({ closed: [], size: 0 });
  jest.advanceTimersByTime(1);
  expect({ closed, size: cursors.size }).toEqual({ closed: [scroll], size: 0 });
});

test('an exhausted scroll gives up its slot to a new search, but only after the finished ones', () => {
  const { cursors, closed, open } = setUp();
  const [exhausted, finished] = [open('a'), open('a')];
  for (const slotId of [exhausted, finished]) cursors.exhaust(slotId);
  cursors.finish(finished);
  expect(cursors.size).toBe(0);
  open('a');
  expect(closed).toEqual([finished]);
  open('a');
  expect(closed).toEqual([finished, exhausted]);
  expect(() => open('a')).toThrow('DELETE /v1/elastic/_search/scroll');
});

test('a cursor opens only unchanged, for the same person with the same access, and for the same kind of search', () => {
  const key = Buffer.from('key');
  const principal = { issuer: 'issuer', subject: 'ann' };
  const owner = { principal, caller: { org: 'a.example', all: false }, request: 'scroll' };
  const text = sealCursor(key, owner, { slotId: 'mine' });
  expect(openCursor(key, owner, text)).toEqual({ slotId: 'mine' });
  const others = [
    { principal: { ...principal, issuer: 'another' } },
    { principal: { ...principal, subject: 'bob' } },
    { caller: { org: 'b.example', all: false } },
    { caller: { org: 'a.example', all: true } },
    { request: 'pit' },
  ];
  expect(others.filter((other) => openCursor(key, { ...owner, ...other }, text))).toEqual([]);
  expect(openCursor(Buffer.from('another key'), owner, text)).toBeUndefined();
  const bytes = Buffer.from(text, 'base64url');
  const damaged = [...bytes.keys()].flatMap((at) => [bytes.with(at, bytes[at] ^ 1), bytes.subarray(0, at)]);
  expect(damaged.filter((each) => openCursor(key, owner, Buffer.from(each).toString('base64url')))).toEqual(
    [],
  );
});

test('a cursor shows nothing of its content, not even that it equals another', () => {
  const owner = { principal: { issuer: 'issuer', subject: 'ann' }, caller: { all: true }, request: 'scroll' };
  const seal = () =>
    Buffer.from(sealCursor(Buffer.from('key'), owner, { after: ['a secret plan'] }), 'base64url');
  const [first, second] = [seal(), seal()];
  expect(first.toString('latin1')).not.toContain('secret');
  expect(second.includes(first.subarray(12, 24))).toBe(false);
});
