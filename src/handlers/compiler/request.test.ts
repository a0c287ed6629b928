import { describe, expect, test } from 'bun:test';
import { toAdviceHeader } from './advice.ts';
import { Compilation } from './compilation.ts';
import { compileSearch } from './request.ts';

function compile(request) {
  const compilation = new Compilation({ org: 'example.com', all: false });
  const search = compileSearch(compilation, request, 1_000, true);
  return {
    search,
    faults: compilation.faults,
    advice: compilation.advice,
  };
}

const term = (field, value) => ({ term: { [field]: value } });
const match = (field, value) => ({ match: { [field]: value } });
const below = (field, lt) => ({ range: { [field]: { lt } } });
const allOf = (...filter) => ({ bool: { filter } });
const anyOf = (...should) => ({ bool: { should } });
const noneOf = (...must_not) => ({ bool: { must_not } });
const nested = (path, query, options) => ({ nested: { path, query, ...options } });
const child = (type, query, options) => ({ has_child: { type, query, ...options } });
const average = (field) => ({ x: { avg: { field } } });
const groupBy = (field, aggs, size = 10) => ({ x: { terms: { field, size }, aggs } });
const at = (pointer, words) => [expect.objectContaining({ pointer, detail: expect.stringContaining(words) })];

const isPlan = term('relation', 'plan');
const massage = term('benefits.code', 'massage');
const cheap = below('benefits.copay', 20);
const deductible = 'planCostShares.deductible';
const serviceCopay = 'linkedPlanServices.planserviceCostShares.copay';

describe('a path', () => {
  const twoLevels = child('linkedPlanService', child('planserviceCostShare', below('copay', 5)));

  test.each([
    [below(deductible, 1), child('planCostShare', below('deductible', 1))],
    [below(serviceCopay, 5), twoLevels],
    [below('planserviceCostShares.copay', 5), twoLevels],
    [child('planservice', child('membercostshare', below('copay', 5))), twoLevels],
    [
      nested('benefits', allOf(massage, cheap)),
      child('benefit', allOf(term('code', 'massage'), below('copay', 20))),
    ],
    [
      { match: { 'benefits.name': 'crutch' } },
      child('benefit', { match: { name: 'crutch' } }, { score_mode: 'max' }),
    ],
    [
      term('benefits.copay', { value: 1, boost: 2 }),
      child('benefit', term('copay', { value: 1, boost: 2 }), { score_mode: 'max' }),
    ],
  ])('in %j sends the same search as its join', (byPath, byJoin) => {
    expect(compile({ query: byPath })).toEqual(compile({ query: byJoin }));
  });

  const tenAverages = Object.fromEntries(
    Array.from({ length: 10 }, (_, name) => [name, average(serviceCopay).x]),
  );

  test.each([
    ['/query/bool', 'nested', { query: allOf(massage, cheap) }],
    ['/query/bool', 'nested', { query: allOf(nested('benefits', massage), cheap) }],
    ['/query/bool', 'nested', { query: allOf(cheap, noneOf(term('benefits.copay', 0))) }],
    ['/query/bool', 'nested', { query: allOf(allOf(massage), noneOf(cheap)) }],
    ['/query/bool', 'nested', { query: allOf(cheap, { range: { 'benefits.copay': { gt: 5 } } }) }],
    ['/query/bool', 'nested', { query: { bool: { should: [massage, cheap], minimum_should_match: 2 } } }],
    ['/aggs/x/avg', 'nested', { query: nested('benefits', massage), aggs: average('benefits.copay') }],
    ['/aggs/x/aggs/x/avg', 'nested', { aggs: { x: { filter: massage, aggs: average('benefits.copay') } } }],
    ['/query/nested/query', 'not inside benefits', { query: nested('benefits', below(deductible, 1)) }],
    ['/query/nested/query/nested/path', 'already', { query: nested('benefits', nested('benefits', cheap)) }],
    ['/query/bool/filter/1', deductible, { query: allOf(massage, below('deductible', 1)) }],
    ['/aggs/x/aggs/x', 'reverse_nested', { aggs: groupBy('benefits.code', groupBy('state')) }],
    ['/query/match_phrase', 'slop', { query: { match_phrase: { notes: { query: 'a b', slop: 1 } } } }],
    [
      '/query/match_phrase',
      '100 characters',
      { query: { match_phrase: { 'benefits.notes': 'a'.repeat(101) } } },
    ],
    [
      '/query/multi_match',
      '100 characters',
      { query: { multi_match: { query: 'a'.repeat(51), type: 'phrase', fields: ['notes', 'exclusions'] } } },
    ],
    ['/sort/0', 'sort=serviceCopay', { sort: ['benefits.copay'] }],
    [
      '/query/nested/inner_hits/sort',
      'several steps',
      { query: nested('linkedService', { match_all: {} }, { inner_hits: { sort: ['objectId'] } }) },
    ],
    ['/query/term/benefits.freeVisits', 'whole number', { query: term('benefits.freeVisits', 1.5) }],
    ['/query/bool/should/33', '100 clauses', { query: anyOf(...Array(34).fill(below(serviceCopay, 1))) }],
    [
      '/aggs/y/aggs/6',
      '50 aggregations',
      { aggs: { ...groupBy('state', tenAverages), y: groupBy('state', tenAverages).x } },
    ],
    [
      '/aggs/x/aggs/x/aggs/x/avg',
      '5000 buckets',
      { aggs: groupBy('state', groupBy('issuer', average(serviceCopay), 100), 20) },
    ],
    [
      '/size',
      '1000',
      {
        size: 100,
        query: anyOf(
          ...['a', 'b', 'c', 'd'].map((name) => nested('benefits', cheap, { inner_hits: { name } })),
        ),
      },
    ],
    [
      '/size',
      '1000',
      {
        size: 100,
        query: nested('linkedPlanServices', nested('linkedService', { match_all: {} }, { inner_hits: {} }), {
          inner_hits: { size: 5 },
        }),
      },
    ],
    [
      '/aggs/x/histogram/interval',
      '1000 intervals',
      { aggs: { x: { histogram: { field: deductible, interval: 1, hard_bounds: { min: 0, max: 1000 } } } } },
    ],
    ['/size', '32 MB', { size: 100, query: nested('benefits', cheap, { inner_hits: { _source: 'notes' } }) }],
    ['/size', '32 MB', { size: 100, highlight: { fields: { notes: {}, exclusions: {} } } }],
  ])('is refused at %s with "%s" in %j', (pointer, words, request) => {
    expect(compile(request).faults).toEqual(at(pointer, words));
  });
});

test.each([
  ['/query/bool/filter/0', deductible, { query: allOf(below('deductible', 1), term('state', 'TX')) }],
  [
    '/query/bool/filter/1/bool/must_not/0',
    deductible,
    { query: allOf(isPlan, noneOf(below('deductible', 1))) },
  ],
  ['/query/has_child/query', serviceCopay, { query: child('linkedPlanService', below('copay', 1)) }],
  ['/query/has_child/query', 'has_parent', { query: child('benefit', term('attributes.tier', 'a')) }],
  [
    '/query/bool/filter/1',
    'linkedPlanServices.linkedService',
    { query: allOf(isPlan, child('service', { match_all: {} })) },
  ],
  ['/sort/0', deductible, { query: term('objectType', 'plan'), sort: ['deductible'] }],
  ['/sort/0', 'relation planserviceCostShare or benefit', { query: isPlan, sort: ['copay'] }],
  [
    '/query/bool/filter/1',
    'write benefits.notes or benefits.name or linkedPlanServices.linkedService.name',
    { query: allOf(isPlan, { multi_match: { query: 'a', fields: ['notes', 'name'] } }) },
  ],
  ['/aggs/x/aggs/x', deductible, { aggs: groupBy('state', average('deductible')) }],
  ['/query/bool/filter/1', 'as its path', { query: allOf(term('code', 'massage'), below('deductible', 1)) }],
  ['/sort/0', 'benefits', { query: isPlan, sort: ['coinsurance'] }],
  ['/aggs/x', 'benefits.code', { query: isPlan, aggs: groupBy('code') }],
  [
    '/query/bool/filter/1',
    'only benefits',
    { query: allOf(match('objectType', 'Benefit'), term('state', 'TX')) },
  ],
])('a misplaced part is refused at %s with "%s" in %j', (pointer, words, request) => {
  expect(compile(request).faults).toEqual(at(pointer, words));
});

test.each([
  [true, isPlan],
  [true, match('planType', 'ppo')],
  [true, match('objectType', 'Plan')],
  [false, match('objectType', 'Benefit')],
  [false, anyOf(isPlan, match('objectType', 'Benefit'))],
  [false, anyOf(isPlan, match('name', 'massage'))],
  [false, noneOf(term('state', 'TX'))],
])('whether every hit is sure to be a plan is %p for %j', (expected, query) => {
  expect(compile({ query }).search.needsOnlyPlanHits).toBe(expected);
});

describe('advice', () => {
  test.each([
    ['/_source', 'search for benefits', { query: below('deductible', 1), _source: ['notes'] }],
    ['/_source', 'has_parent', { query: below('deductible', 1), _source: ['state'] }],
    ['/query/bool/must_not/0', 'only plans', { query: noneOf(term('state', 'TX')) }],
    [
      '/query/bool/should/0/bool/must_not/0',
      'only plans',
      { query: anyOf(noneOf(child('benefit', below('copay', 1)))) },
    ],
    [
      '/aggs/x/filter/bool/must_not/0',
      'only plans',
      { aggs: { x: { filter: noneOf(term('state', 'TX')) } } },
    ],
    ['/aggs/x/terms/missing', 'only plans', { aggs: { x: { terms: { field: 'state', missing: 'none' } } } }],
    ['/sort/1', 'only plans', { sort: ['_score', 'planName.keyword'] }],
    ['/_source', 'inner_hits', { query: cheap, _source: ['planName', 'copay'] }],
    ['/query', 'case_insensitive', { query: { wildcard: { 'benefits.name': 'Mass*' } } }],
    ['/query', 'single words', { query: { wildcard: { name: 'eye ex*' } } }],
    ['/query', 'accents', { query: { wildcard: { name: 'médi*' } } }],
    ['/query', 'at least 0', { query: below(deductible, 0) }],
    ['/query', 'fuzziness', { query: { fuzzy: { name: 'MASSAGE' } } }],
    ['/query', '0.3 for 30%', { query: below('benefits.coinsurance', 30) }],
    ['/query/bool/filter/1', 'use terms', { query: allOf(term('state', 'TX'), term('state', 'FL')) }],
    [
      '/query/multi_match/fields/0',
      'benefits.name',
      { query: { multi_match: { query: 'a', fields: ['name', 'benefits.notes'] } } },
    ],
    ['/query', 'two capital letters', { query: { match: { state: 'Texas' } } }],
    ['/query', 'planservice', { query: term('objectType', 'linkedPlanService') }],
    ['/query', 'from 0 to 1', { query: { range: { 'benefits.coinsurance': { gte: 20 } } } }],
    [
      '/query',
      'between its bounds',
      { query: { range: { validFrom: { gte: '01-01-2027', lt: '2026-06-01' } } } },
    ],
    [
      '/query/bool/minimum_should_match',
      'lower it',
      { query: { bool: { must: isPlan, minimum_should_match: 1 } } },
    ],
    ['/query/bool/filter/1', 'use terms', { query: allOf(match('state', 'tx'), term('state', 'FL')) }],
    [
      '/query/bool/filter/1',
      'use terms',
      { query: allOf(term('objectType', 'plan'), term('objectType', 'benefit')) },
    ],
    ['/query', 'two capital letters', { query: term('state', 'tx') }],
  ])('names %s and "%s" for %j', (pointer, words, request) => {
    const { faults, advice } = compile(request);
    expect({ faults, advice }).toEqual({ faults: [], advice: at(pointer, words) });
  });

  test.each([
    { query: allOf(massage, term('benefits.code', 'dental')) },
    { query: allOf(anyOf(massage, cheap), below(serviceCopay, 1)) },
    { query: allOf(noneOf(massage), noneOf(cheap), { exists: { field: 'benefits' } }) },
    { query: allOf(nested('benefits', massage), nested('benefits', cheap)) },
    { query: { bool: { must: massage, should: cheap } } },
    { query: massage, aggs: { x: { nested: { path: 'benefits' }, aggs: average('benefits.copay') } } },
    { query: noneOf(massage), aggs: average('benefits.copay') },
    { query: anyOf({ match: { planName: 'gold' } }, { match: { name: 'gold' } }) },
    { sort: ['deductible'] },
    { sort: ['coinsurance'], aggs: groupBy('code') },
    { query: match('name', 'dental'), _source: ['notes'] },
    { query: allOf(match('state', 'tx'), term('state', 'TX')) },
    { query: allOf(match('objectType', 'Benefit'), term('code', 'massage')) },
    { query: allOf(isPlan, noneOf(term('state', 'TX'))), sort: ['state'] },
    { query: noneOf(isPlan) },
    { query: { ids: { values: ['a'] } }, sort: ['state'] },
    { aggs: groupBy('issuer', { x: { terms: { field: 'state', missing: 'none' } } }) },
    { aggs: { x: { histogram: { field: 'copay', interval: 1, hard_bounds: { min: 0, max: 999 } } } } },
    {
      size: 100,
      query: anyOf(...['a', 'b', 'c'].map((name) => nested('benefits', cheap, { inner_hits: { name } }))),
    },
    { size: 100, query: nested('linkedService', { match_all: {} }, { inner_hits: { size: 9 } }) },
    { query: { fuzzy: { name: 'Acupuncture' } } },
    { query: allOf(isPlan, noneOf(term('relation', 'benefit'))) },
    { query: allOf(isPlan, { multi_match: { query: 'gold', fields: ['planName', 'name'] } }) },
    { query: { ids: { values: ['a'] } }, sort: ['coinsurance'] },
    { query: { terms: { state: ['TX', 'tx'] } } },
    { query: { match: { state: { query: 'tX', fuzziness: 1 } } } },
    { query: { wildcard: { name: { value: 'Mass*', case_insensitive: true } } } },
    { query: term('validFrom', '01-01-2027') },
    { size: 100, query: child('benefit', below('copay', 1), { inner_hits: { size: 9 } }) },
  ])('is absent for the sound search %j', (request) => {
    expect(compile(request)).toMatchObject({ faults: [], advice: [] });
  });

  test('has at most three texts in its header, in printable ASCII', () => {
    const advice = Array(4).fill({ pointer: '/query', detail: '"é"' });
    expect(JSON.parse(`[${toAdviceHeader(advice)}]`)).toEqual(Array(3).fill('/query "?"'));
  });
});
