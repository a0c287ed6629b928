import { expect, test } from 'bun:test';
import { compareHistory, type Recorded } from './history.ts';
import type { Write } from './write.ts';

const one = '{"planType":"1"}';
const two = '{"planType":"2"}';
const create: Write = { plan: 'p', operation: 'create', text: one, base: null, revision: 10 };
const patch: Write = { ...create, operation: 'patch', text: two, base: 10, revision: 20 };
const remove: Write = { ...create, operation: 'delete', text: null, base: 20, revision: 30 };
const created: Recorded = { revision: 10, operation: 'create', text: one };
const patched: Recorded = { revision: 20, operation: 'patch', text: two };
const removed: Recorded = { revision: 30, operation: 'delete', text: null };
const createdAgain = { ...created, revision: 40 };
const repaired: Recorded = { revision: 25, operation: 'repair', text: two };

const whole = [created, patched, removed];
const all = [create, patch, remove];
const uponAny = all.map(({ base, ...write }) => write);
const unanswered = { ...patch, revision: undefined, unanswered: 1 };

test.each<[string, Recorded[], Write[], { lost?: number; unexplained?: number; unanswered?: number }]>([
  ['matches all writes', whole, all, {}],
  ['matches writes upon any revision', whole, uponAny, {}],
  ['lacks a write', [created, patched], all, { lost: 1 }],
  ['has another text', [created, { ...patched, text: '{}' }, removed], all, { lost: 1 }],
  ['has another operation', [created, { ...patched, operation: 'replace' }, removed], all, { lost: 1 }],
  ['lacks the base of a write', [created, removed], [create, remove], { lost: 1 }],
  ['has a write without an answer', whole, [create, unanswered, remove], { unanswered: 1 }],
  [
    'has a repeated write without an answer',
    [...whole, createdAgain],
    [{ ...create, unanswered: 2 }, patch, remove],
    { unanswered: 1 },
  ],
  ['repeats an answered write', [...whole, createdAgain], all, { unexplained: 1 }],
  [
    'repeats a write with an idempotency key',
    [...whole, createdAgain],
    [{ ...create, unanswered: 2, once: true }, patch, remove],
    { unexplained: 1 },
  ],
  ['has a repair that changes nothing', [created, patched, repaired], [create, patch], {}],
  [
    'has a repair that changes the plan',
    [created, patched, { ...repaired, text: '{}' }],
    [create, patch],
    { unexplained: 1 },
  ],
  ['has a revision that nobody wrote', whole, [create, patch], { unexplained: 1 }],
  [
    'has a write upon another revision than its own',
    whole,
    [create, { ...unanswered, base: 11 }, remove],
    { unexplained: 1 },
  ],
])(
  'compareHistory counts the lost and unexplained writes of a history that %s',
  (_, history, writes, { lost = 0, unexplained = 0, unanswered = 0 }) => {
    const compared = compareHistory(history, writes);
    expect(compared.lost).toHaveLength(lost);
    expect(compared.unexplained).toHaveLength(unexplained);
    expect(compared.unanswered).toBe(unanswered);
    const { revision, text } = history.at(-1) ?? created;
    expect(compared.last).toEqual(text === null ? undefined : { revision, text });
  },
);
