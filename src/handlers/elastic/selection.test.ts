import { expect, test } from 'bun:test';
import type { Json } from '../../lib/json/value.ts';
import { readSelection, select } from './selection.ts';

const plan = {
  planName: 'Gold',
  planYear: 2026,
  attributes: { 'a.b': 'dotted', c: 'plain' },
  custom: { tags: [], isNew: false },
  benefits: [{ code: 'dental', copay: 0 }, { code: 'vision' }],
};

function apply(source: Json) {
  const pointers: string[] = [];
  const selection = readSelection(source, '/_source', (at) => pointers.push(at));
  return { pointers, selected: selection && select(plan, selection) };
}

test.each<[Json, unknown]>([
  [false, undefined],
  [true, plan],
  [[], plan],
  [{ includes: ['*', 'planName'], excludes: [] }, plan],
  ['plan*', { planName: 'Gold', planYear: 2026 }],
  [['benefits.copay'], { benefits: [{ copay: 0 }] }],
  [['benefits.copay', 'benefits'], { benefits: plan.benefits }],
  [['custom.tags', 'custom.is*'], { custom: plan.custom }],
  [['attributes.a.b'], { attributes: { 'a.b': 'dotted' } }],
  [['planName.keyword', 'benefits.notes', 'constructor', '__proto__.x'], {}],
  [{ includes: 'b*', excludes: 'benefits.cop*' }, { benefits: [{ code: 'dental' }, { code: 'vision' }] }],
  [{ includes: 'benefits.copay', excludes: 'benefits' }, {}],
])('the _source %j selects its paths', (source, selected) => {
  expect<unknown>(apply(source)).toEqual({ pointers: [], selected });
});

test.each<[string, Json]>([
  ['/_source', 5],
  ['/_source', Array(11).fill('*a*b')],
  ['/_source/1', ['planName', '*a'.repeat(9)]],
  ['/_source/includes', { includes: Array(101).fill('planName') }],
  ['/_source/excludes', { excludes: 'x'.repeat(201) }],
  ['/_source/only', { only: ['planName'] }],
])('an invalid _source is refused at %s', (pointer, source) => {
  expect(apply(source).pointers).toEqual([pointer]);
});
