/** Compares the spellings that libraries and search boxes use with a plain index. */
import { expect, test } from 'bun:test';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { makeOrg } from '../search/own-org.ts';
import { openCatalog, searchAs } from '../search/plain-index.ts';
import { createPlans } from '../support/searchable.ts';

const { search, searchPlain } = await openCatalog(5, 40);
const all = { size: 100, sort: ['objectId'], _source: false };
const listIds = ({ hits }) => hits.hits.map(({ _id }) => _id);
const fields = ['planName', 'issuer'];
const deductible = 'planCostShares.deductible';
const text = 'cedar gold saver care';
const facet = (field, options) => ({ aggs: { values: { terms: { field, ...options } } } });

// Elasticsearch 9 no longer takes this spelling itself.
test.each([
  [
    { [deductible]: { from: 500, to: '2500.5', include_lower: false } },
    { range: { [deductible]: { gt: 500, lte: 2500.5 } } },
  ],
  [{ planYear: { from: null, to: null } }, { exists: { field: 'planYear' } }],
])('the range %j finds the same plans as %j in a plain index', async (range, query) => {
  expect(listIds(await search({ ...all, query: { range } }))).toEqual(
    listIds(await searchPlain({ ...all, query })),
  );
});

test.each([
  {
    query: {
      bool: {
        should: [
          { constant_score: { filter: { match: { planName: text } }, boost: 0.5 } },
          { term: { state: 'TX' } },
        ],
      },
    },
    sort: ['_score', 'objectId'],
  },
  ...[2, -1, '74%', '-30%', '2<50% 5<-1', '4<1', 9].flatMap((minimum_should_match) => [
    {
      query: {
        bool: { should: text.split(' ').map((planName) => ({ match: { planName } })), minimum_should_match },
      },
    },
    ...['best_fields', 'cross_fields', 'bool_prefix'].map((type) => ({
      query: { multi_match: { query: text, fields, type, minimum_should_match } },
    })),
  ]),
  { sort: [{ planYear: { missing: 2026 } }, { 'custom.rating': { missing: '3' } }, 'objectId'] },
  { _source: { includes: ['*.copay', 'p*Name', '*Service.*'], excludes: ['*._org', '*Tiers'] } },
  facet('issuer.keyword', { include: '([a-zA-Z]+ )+?[cC][aA][rR].*' }),
  facet('custom.tags.keyword', { include: '([a-zA-Z]+ )+?[rR][aA][tT].*' }),
  facet('custom.zip.keyword', { include: '0.*', exclude: ['00501'] }),
  facet('attributes.region', { include: '[nN].*' }),
  facet('attributes.region', { exclude: ['north'] }),
  facet('custom.rating', { include: [2, '4.5'] }),
  facet('planYear', { exclude: ['2026'] }),
  facet('creationDate', { include: ['2026-02-09'] }),
  {
    aggs: {
      months: {
        date_histogram: { field: 'custom.reviewed', calendar_interval: 'month' },
        aggs: { amounts: { histogram: { field: deductible, interval: 1_000 } } },
      },
    },
  },
  {
    aggs: {
      benefits: {
        nested: { path: 'benefits' },
        aggs: { copays: { histogram: { field: 'benefits.copay', interval: 25 } } },
      },
    },
  },
  { query: { match_none: {} }, aggs: { ratings: { histogram: { field: 'custom.rating', interval: 1 } } } },
  ...[true, false].map((require_field_match) => ({
    query: { match: { issuer: 'cedar lake' } },
    highlight: { require_field_match, fields: { planName: {}, issuer: {} } },
  })),
])('%j is answered as by a plain index', async (body) => {
  const show = ({ hits, aggregations, error }) => ({
    error,
    aggregations,
    hits: hits?.hits.map(({ _id, _source, highlight }) => ({ _id, _source, highlight })),
  });
  expect(show(await search({ ...all, ...body }))).toEqual(show(await searchPlain({ ...all, ...body })));
});

test.each(['hits.total,hits.hits._id', '**.copay', 'hits.*._sou*,-**.objectId', 'nothing'])(
  'filter_path=%s keeps what a plain index keeps',
  async (paths) => {
    const query = `?q=state:TX&size=3&from=1&sort=planType:desc,objectId&_source_excludes=benefits,custom,link*,attr*&filter_path=${paths}`;
    expect(await search({}, query)).toEqual({
      ...(await searchPlain({}, query)),
      status: 200,
      warning: null,
    });
  },
);

const conditions = [
  ...[
    'gold',
    'cedar',
    'care',
    'saver',
    '"gold choice"',
    'wil*',
    'state:TX',
    'state: OH',
    'state:*',
    'state:(TX OR NC)',
  ],
  ...[
    'planName:(gold cedar -saver)',
    'planName:(+maple gold)',
    'issuer:"lake care"',
    'planName:s?lver',
    'planYear:>=2026',
  ],
  ...[
    'planYear:(>2025 AND <2027)',
    `${deductible}:{500 TO 7000]`,
    'custom.rating:[2 TO *]',
    'custom.rating:\\-1',
  ],
  ...['creationDate:<2026-03-01', 'benefits.code:dental', 'benefits.copay:<15', 'benefits.covered:false'],
];

function makeQuery(random, depth = 0) {
  return Array.from({ length: random.integer(1, 4) }, (_, at) => {
    const conjunction = at === 0 ? '' : random.pick([' ', ' ', ' AND ', ' OR ', ' && ', ' || ']);
    const condition =
      depth < 2 && random.chance(0.2) ? `(${makeQuery(random, depth + 1)})` : random.pick(conditions);
    return conjunction + random.pick(['', '', '', '', '', '+', '-', 'NOT ', '!']) + condition;
  }).join('');
}

test('random query strings find the same plans as in a plain index', async () => {
  const random = makeRandom(1);
  for (let round = 0; round < 300; round++) {
    const query_string = {
      query: makeQuery(random),
      fields: random.pick([fields, ['planName']]),
      default_operator: random.pick(['or', 'and']),
    };
    const body = { ...all, query: { query_string } };
    const [ours, plain] = await Promise.all([search(body), searchPlain(body)]);
    expect(ours.error ?? listIds(ours), JSON.stringify(query_string)).toEqual(listIds(plain));
  }
});

test('damaged query strings are answered or refused', async () => {
  const random = makeRandom(2);
  const damage = [
    ...'\\"()[]{}:*?+-!<>=~^/ \0医',
    '\ud800',
    ' TO ',
    '9e999',
    'custom:',
    '__proto__:',
    'benefits:',
    '_id:',
    '',
  ];
  const statuses = new Set();
  for (let round = 0; round < 500; round++) {
    const sound = makeQuery(random, 2);
    const at = random.integer(0, sound.length);
    const query = sound.slice(0, at) + random.pick(damage) + sound.slice(at + random.integer(0, 2));
    const { status } = await search({ size: 0, query: { query_string: { query } } });
    expect(status, query).toBeOneOf([200, 400]);
    statuses.add(status);
  }
  expect(statuses.size).toBe(2);
});

test('custom texts are highlighted only by name, each with its own words, and encoded', async () => {
  const { plan, headers } = await makeOrg();
  const custom = {
    summary: 'A <b> plan. It has a gym and a pool.',
    perks: ['Gym', 'Pool', 'Spa', 'Big pool'],
  };
  await createPlans([plan('a', { planName: 'Gym plan', issuer: 'Gym & Co', custom })], headers);
  const mark = async (query, pattern, options = {}) => {
    const highlight = { encoder: 'html', number_of_fragments: 0, fields: { [pattern]: {} }, ...options };
    return (await searchAs(headers)({ query, highlight })).hits.hits[0].highlight;
  };
  const summary = { 'custom.summary': ['A &lt;b&gt; plan. It has a <em>gym</em> and a pool.'] };
  const issuer = ['<em>Gym</em> &amp; Co'];
  const separate = {
    bool: { must: [{ match: { 'custom.summary': 'gym' } }, { match: { 'custom.perks': 'pools' } }] },
  };
  expect(await mark(separate, 'custom.*')).toEqual({
    ...summary,
    'custom.perks': ['<em>Pool</em>', 'Big <em>pool</em>'],
  });
  const anywhere = { multi_match: { query: 'gim', fuzziness: 1, fields: ['custom.*', 'issuer'] } };
  expect(await mark(anywhere, 'custom.*')).toEqual({ ...summary, 'custom.perks': ['<em>Gym</em>'] });
  expect(await mark(anywhere, 'custom.summary')).toEqual(summary);
  expect(await mark(anywhere, '*')).toEqual({ issuer });
  expect(await mark(anywhere, '*', { require_field_match: false })).toEqual({
    issuer,
    planName: ['<em>Gym</em> plan'],
  });
});
