/** Stands in for the API, so that the page and the commands need no second way to ask. */

import { groupBy } from '../../src/lib/group-by.ts';
import { copyJson } from '../../src/lib/json/copy.ts';
import type { Quote, QuoteRequest } from '../../src/plan/types.ts';
import { HttpProblemError } from '../../src/routes/answer.ts';
import type { ProblemDocument } from '../../src/routes/generated/problems.ts';
import type { components } from '../../src/routes/generated/types.ts';
import type { ReadFile } from './folder.ts';
import type { MarketEntry } from './format.ts';
import type { PublishedMarkets } from './markets.ts';
import { createQuote, findPlaces, getDrugNames, getPlan, toProblem } from './operations.ts';
import { Reader, type ReaderOptions } from './reader.ts';

export interface PublishedApi {
  readonly reader: Reader;
  /** Answers a request by the end of its path, whatever its host. Nothing of it leaves this process. */
  fetch(request: Request): Promise<Response>;
  /** Answers like `POST /v1/quotes`, but without streams. While a browser reads those, it draws the old plans once more. */
  quote(request: QuoteRequest): Promise<QuoteAnswer>;
}

interface QuoteAnswer {
  readonly data?: Quote;
  readonly error?: ProblemDocument;
  readonly response: { readonly status: number };
}

export function createPublishedApi(readFile: ReadFile, options?: ReaderOptions): PublishedApi {
  const reader = new Reader(readFile, options);
  async function fetch(request: Request): Promise<Response> {
    try {
      const body = new Uint8Array(await request.arrayBuffer());
      const found = await reader.answer((markets) => answer(markets, request, body));
      return toResponse(found, 200, 'application/json');
    } catch (error) {
      const problem = toProblem(error);
      return toResponse(problem, problem.status, 'application/problem+json');
    }
  }
  async function quote(request: QuoteRequest): Promise<QuoteAnswer> {
    const body = new TextEncoder().encode(JSON.stringify(request));
    try {
      const found = await reader.answer((markets) => createQuote(markets, body));
      // The copy of a quote is one, and shares nothing with the cache.
      return { data: copyJson(found) as Quote, response: { status: 200 } };
    } catch (error) {
      const problem = toProblem(error);
      return { error: problem, response: { status: problem.status } };
    }
  }
  return { reader, fetch, quote };
}

const toResponse = (body: unknown, status: number, type: string) =>
  new Response(JSON.stringify(body), { status, headers: { 'content-type': type } });

const loadRare = () => import('./group-operations.ts');

async function answer(markets: PublishedMarkets, request: Request, body: Uint8Array): Promise<unknown> {
  const { pathname, search, searchParams } = new URL(request.url);
  const route = `${request.method} ${pathname.slice(pathname.lastIndexOf('/v1/'))}`;
  if (route === 'POST /v1/quotes') return createQuote(markets, body);
  if (route === 'POST /v1/group-quotes') return (await loadRare()).createGroupQuote(markets, body);
  if (route === 'GET /v1/places') return findPlaces(markets, search.slice(1));
  if (route === 'GET /v1/drug-names') return getDrugNames(markets, search.slice(1));
  if (route === 'GET /v1/plans') return listPlans(markets, searchParams);
  const [, state, planYear] = /^GET \/v1\/markets\/([^/]+)\/([^/]+)\/positions$/.exec(route) ?? [];
  if (state !== undefined && planYear !== undefined)
    return (await loadRare()).listPositions(markets, { state, planYear }, search.slice(1));
  const [, id] = /^GET \/v1\/plans\/([^/]+)$/.exec(route) ?? [];
  if (id === undefined) throw needsServer();
  return getPlan(markets, decodeURIComponent(id));
}

const needsServer = () =>
  new HttpProblemError('not-found', {
    detail: 'Published plans can be quoted and read. Searching and editing need a Planbase server.',
  });

/** Lists plans by their IDs, or counts them by state and year. Published plans have no revisions. */
async function listPlans(
  markets: PublishedMarkets,
  query: URLSearchParams,
): Promise<components['schemas']['PlanPage']> {
  const allowed = query.has('objectId')
    ? ['objectId', 'include', 'limit']
    : query.has('facets')
      ? ['facets', 'state', 'limit']
      : [];
  if (allowed.length === 0 || [...query.keys()].some((name) => !allowed.includes(name))) throw needsServer();
  if (query.has('facets')) {
    const states = query.getAll('state');
    const found = markets.folder.contents.markets.filter(
      ({ state, planCount }) => planCount > 0 && (states.length === 0 || states.includes(state)),
    );
    return {
      items: [],
      facets: { state: countPlans(found, 'state'), planYear: countPlans(found, 'planYear') },
    };
  }
  const items = (await markets.findPlans(query.getAll('objectId'))).map((plan) => {
    const { benefits, premiums, linkedPlanServices, ...summary } = plan;
    return { ...summary, revision: 0, etag: '"0"', plan };
  });
  return { items };
}

function countPlans(markets: readonly MarketEntry[], name: 'state' | 'planYear') {
  return [...groupBy(markets, (market) => String(market[name]))]
    .map(([value, group]) => ({ value, count: group.reduce((sum, { planCount }) => sum + planCount, 0) }))
    .sort((a, b) => b.count - a.count);
}
