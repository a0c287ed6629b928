import { afterAll, beforeAll, expect, test } from 'bun:test';
import { Compilation } from '../../src/handlers/compiler/compilation.ts';
import { compileSearch } from '../../src/handlers/compiler/request.ts';
import { toId } from '../../src/keys.ts';
import { makeRandom, type Random } from '../../workshop/chaos/random.ts';
import { readDefinition, send } from '../support/indices.ts';
import { alias } from '../support/names.ts';
import { elasticsearch } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { randomAggregations, randomQuery, randomSort, type SearchRequest } from './generated-requests.ts';
import { words } from './plans.ts';
import { makeWorld, type SearchResult, toResult, type World } from './world.ts';

/*
 * The API finds the same as Elasticsearch itself in an index that has nothing of other organizations.
 */

const copy = `copy-${unique()}`;
let world: World;
beforeAll(async () => {
  world = await makeWorld(40);
  const [live = ''] = Object.keys((await send('GET', `/_alias/${alias}`)) as object);
  const { mappings, settings } = await readDefinition(live);
  await send('PUT', `/${copy}`, { mappings, settings: { ...settings, index: { hidden: true } } });
  await copyDocuments(world.orgs.ours);
});
afterAll(async () => {
  await world?.clear();
  await send('DELETE', `/${copy}`);
});

/** Copies an organization's documents. Alone in a store, it would have no qualified keys, so they become IDs. */
async function copyDocuments(org: string): Promise<void> {
  const { hits } = await send('POST', `/${alias}/_search`, { size: 10_000, query: { term: { _org: org } } });
  const lines = hits.hits.flatMap(({ _source }) => {
    const { objectId, planId, relation } = _source;
    const withId = relation.parent ? { ...relation, parent: toId(relation.parent) } : relation;
    return [{ index: { _id: objectId, routing: planId } }, { ..._source, relation: withId }];
  });
  const response = await fetch(`${elasticsearch}/${copy}/_bulk?refresh`, {
    method: 'POST',
    headers: { 'content-type': 'application/x-ndjson' },
    body: lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
  });
  expect(await response.json()).toMatchObject({ errors: false });
}

/** Relations by their other names in the contract, which Elasticsearch does not know. */
const relations: Readonly<Record<string, string>> = {
  planCostShares: 'planCostShare',
  linkedPlanServices: 'linkedPlanService',
  planserviceCostShares: 'planserviceCostShare',
};

/** An aggregation or a bucket of Elasticsearch, with the inner aggregations by name. */
interface Raw {
  readonly [name: string]: unknown;
  readonly buckets?: readonly Raw[];
}

/** Sends a request to Elasticsearch itself. */
async function searchCopy({ sort = ['_score'], ...request }: SearchRequest) {
  const body = JSON.stringify({ ...request, sort: [...sort, 'objectId'] }, (_, value) => {
    // Elasticsearch ignores a boost around some joins, but not a weight.
    const [kind] = ['bool', 'has_child'].filter((each) => value?.[each]?.boost !== undefined);
    if (kind !== undefined) {
      const { boost: weight, ...options } = value[kind];
      return { function_score: { query: { [kind]: options }, weight } };
    }
    // All similar words match, with the same score.
    if (value?.fuzziness !== undefined)
      return { ...value, ['query' in value ? 'fuzzy_rewrite' : 'rewrite']: 'constant_score' };
    return typeof value === 'string' ? (relations[value] ?? value) : value;
  });
  // By the documentation of Elasticsearch's search API.
  const { hits, aggregations } = (await send('POST', `/${copy}/_search`, JSON.parse(body))) as {
    hits: { total: { value: number }; hits: { _id: string; _score: number | null }[] };
    aggregations?: Raw;
  };
  return {
    total: hits.total.value,
    hits: hits.hits.map(({ _id, _score }) => [_id, round(_score)]),
    aggregations: aggregations && toAggregations(aggregations),
  };
}

/** Converts the aggregations of `generated-requests.ts` to their form in the contract. */
function toAggregations(raw: Raw): object | undefined {
  const found = Object.entries(raw).filter(([name]) => /^a\d$/.test(name));
  return found.length === 0
    ? undefined
    : Object.fromEntries(found.map(([name, each]) => [name, toAggregation(each as Raw)]));
}

function toAggregation(raw: Raw): object {
  const { buckets, key, key_as_string: day, from, to, count, min, max, avg, sum, value } = raw;
  return {
    from,
    to,
    count,
    min,
    max,
    avg,
    sum,
    value,
    // Days are milliseconds here.
    key: day === undefined ? key : new Date(Number(key)).toISOString().slice(0, 10),
    docCount: raw['doc_count'],
    otherDocCount: raw['sum_other_doc_count'],
    buckets: buckets?.map(toAggregation),
    aggregations: toAggregations(raw),
  };
}

const round = (score: number | null) => score && Math.round(score * 1_000) / 1_000;

function summarize({ total, hits, aggregations }: SearchResult): object {
  return {
    total: total?.value,
    hits: hits.map(({ objectId, score }) => [objectId, round(score)]),
    aggregations,
  };
}

function randomRequest(random: Random): SearchRequest {
  const sort = randomSort(random);
  const request = {
    query: randomQuery(random, world.vocabulary),
    size: 100,
    ...(random.chance(0.2) && { from: random.integer(0, 20) }),
    ...(sort !== undefined && { sort }),
    ...(random.chance(0.5) && { aggs: randomAggregations(random, world.vocabulary) }),
    track_total_hits: true,
  };
  return hasMisplacedPart(request) ? randomRequest(random) : request;
}

/** The API refuses such a search. `contract-searches.ci.test.ts` checks that it does so rightly. */
function hasMisplacedPart(request): boolean {
  const compilation = new Compilation({ all: true });
  compileSearch(compilation, request, 1_000, true);
  return compilation.advice.some(({ isMisplaced }) => isMisplaced);
}

/** By default, the searches are always the same. Complete runs generate more of them, from the seed of the run. */
const isComplete = process.env['PLANBASE_TEST_EVERYTHING'] === '1';
const searches = isComplete ? 2_000 : 100;
const seed = isComplete ? Number(process.env['PLANBASE_TEST_SEED'] ?? 1) : 1;

test(`${searches} generated searches find the same as without other organizations`, async () => {
  const random = makeRandom(seed);
  const { orgs, ownWords } = world;
  let found = 0;
  for (let i = 0; i < searches; i += 5) {
    const requests = Array.from({ length: 5 }, () => randomRequest(random));
    await Promise.all(
      requests.map(async (request) => {
        const result = await toResult(world.tokens.ours, request);
        // Include the request in the error message.
        expect({ request, ...summarize(result) }).toEqual({ request, ...(await searchCopy(request)) });
        const text = JSON.stringify(result);
        expect([orgs.theirs, ownWords.theirs, 'planted-'].filter((word) => text.includes(word))).toEqual([]);
        found += result.hits.length > 0 ? 1 : 0;
      }),
    );
  }
  expect(found).toBeGreaterThan(searches / 4);
});

const pairs = words.map((word, i) => `${word} ${words.at(i - 1)}`);
const histogram = { field: 'copay', interval: 50, hard_bounds: { min: 0, max: 200 } };
const months = {
  field: 'creationDate',
  calendar_interval: 'month',
  hard_bounds: { min: '2017-01-01', max: '2018-12-31' },
};

test.each<[string, object]>([
  ['no options', {}],
  ['a limit for counting', { track_total_hits: 5 }],
  [
    'gaps in phrases',
    { query: { bool: { should: pairs.map((query) => ({ match_phrase: { name: { query, slop: 3 } } })) } } },
  ],
  [
    'all words in several fields',
    { query: { multi_match: { query: 'well baby', fields: ['name'], operator: 'and' } } },
  ],
  ['the default number of terms', { aggs: { a0: { terms: { field: 'objectId' } } } }],
  [
    'empty buckets, and values beyond the bounds',
    { aggs: { a0: { histogram }, a1: { date_histogram: months } } },
  ],
])('a search with %s finds the same as without other organizations', async (_, request) => {
  expect(summarize(await toResult(world.tokens.ours, request))).toEqual(await searchCopy(request));
});

test('a score is the number of matching words, multiplied by their boosts', async () => {
  const name = 'physical baby physical';
  const match = { match: { name: { query: name, boost: 2 } } };
  const { hits } = await toResult(world.tokens.ours, { query: match, size: 100 });
  for (const { score, source } of hits) {
    const words = new Set(String(source?.['name']).split(' '));
    expect(score).toBe(2 * name.split(' ').filter((word) => words.has(word)).length);
  }
  expect(hits.length).toBeGreaterThan(1);
});
