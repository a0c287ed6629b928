import { isDeepStrictEqual } from 'node:util';
import { toReason } from '../src/lib/error-reason.ts';
import plan from '../test/fixtures/plan.json' with { type: 'json' };
import queries from '../test/fixtures/seed-queries.json' with { type: 'json' };
import { type Answer, call } from './api.ts';
import { CliError } from './cli-error.ts';
import type { Instance } from './instance.ts';
import { type Print, seconds, table } from './print.ts';
import { program } from './program.ts';

export interface MainJobDeps {
  readonly instance: Instance;
  readonly apiUrl: string;
  readonly elasticsearchUrl: string;
  readonly token: string;
  readonly print: Print;
}

type Target = Pick<MainJobDeps, 'apiUrl' | 'token' | 'print'>;

const searchableWithinMs = 60_000;
const pollMs = 100;
const requestTimeoutMs = 15_000;
const { objectId } = plan;
export const examplePath = `/v1/plans/${encodeURIComponent(objectId)}`;

/**
 * Writes the example plan and runs the seed queries, twice: unchanged on all indices, and limited to the documents of
 * the plan. So hits of other plans are counted separately. If the plan was changed since, its hits are not checked.
 * Throws a CliError if the API or Elasticsearch fails.
 *
 * @returns a table of the hits, with notes, and whether all queries find the example plan as expected
 */
export async function runMainJob({ elasticsearchUrl, ...target }: MainJobDeps) {
  const isAsWritten = await writePlan(target);
  const found = await Promise.all(
    queries.map(async ({ title, body, hits: expected }) => {
      // Documents have the id of their plan as routing.
      const own = { bool: { must: [body.query], filter: [{ term: { _routing: objectId } }] } };
      const [all, ofPlan] = await Promise.all([
        search(elasticsearchUrl, body),
        search(elasticsearchUrl, { query: own, aggs: { indices: { terms: { field: '_index' } } } }),
      ]);
      // A write between the two searches can make the second one find more.
      return { title, expected, all, ofPlan, others: Math.max(all.hits - ofPlan.hits, 0) };
    }),
  );
  const isFound = !isAsWritten || found.every(({ ofPlan, expected }) => ofPlan.hits === expected);
  const indices = [...new Set(found.flatMap(({ ofPlan }) => ofPlan.indices))].sort();
  const failedIndices = [...new Set(found.flatMap(({ all }) => all.failedIndices))];
  const explanation =
    indices.length > 1
      ? `The plan is in several indices, because of another installation or a rebuild: ${indices.join(', ')}.`
      : `See ${program} status and ${program} audit.`;
  const rows = found.map(({ title, ofPlan, expected, others }) => [
    title,
    ofPlan.hits,
    expected,
    others === 0 ? '' : `plus ${others} from other plans`,
  ]);
  const notes = [
    table([['query', 'hits', 'expected', ''], ...rows]),
    !isAsWritten && `The plan ${objectId} has changed since it was written, so its hits are not compared.`,
    failedIndices.length > 0 && `Shards failed in these other visible indices: ${failedIndices.join(', ')}.`,
    !isFound && `The hits are not as expected. ${explanation}`,
  ];
  return { text: notes.filter(Boolean).join('\n\n'), isFound };
}

/** Writes the plan, if there is none, and waits until it is searchable. Returns whether the stored one equals it. */
async function writePlan({ apiUrl, token, print }: Target): Promise<boolean> {
  const begin = performance.now();
  const send = async (method: string, to: string, accepted: readonly number[], body?: unknown) => {
    const api = { url: apiUrl, token };
    const answer = await call(api, method, to, { body, withinMs: requestTimeoutMs }).catch((cause) => {
      throw new CliError(`${apiUrl}${to} is not responding: ${toReason(cause)}`, { cause });
    });
    if (accepted.includes(answer.status)) return answer;
    throw unexpected(`${method} ${to}`, answer);
  };
  const report = (text: string) => print(`plan ${objectId} ${text} (${seconds(performance.now() - begin)})`);

  const created = await send('POST', '/v1/plans', [201, 409], plan);
  const isNew = created.status === 201;
  const stored = isNew ? created : await send('GET', examplePath, [200, 404]);
  // Other plans have its objects.
  if (stored.status === 404) throw unexpected('POST /v1/plans', created);
  const isAsWritten = isNew || isDeepStrictEqual(JSON.parse(stored.text), plan);
  report(isNew ? 'was written' : isAsWritten ? 'was already there' : 'was already there, with changes');

  for (const deadline = performance.now() + searchableWithinMs; ; await Bun.sleep(pollMs)) {
    const { text } = await send('GET', `${examplePath}/indexing`, [200]);
    // `Indexing` in the contract.
    const { state, reason } = JSON.parse(text) as { state: string; reason?: string };
    if (state === 'searchable') break;
    if (state === 'failed')
      throw new CliError(`The plan cannot be indexed: ${reason ?? 'no reason was given'}.`);
    if (performance.now() > deadline) {
      const time = `${searchableWithinMs / 1_000} s`;
      throw new CliError(`The plan is not searchable after ${time}. See ${program} status.`);
    }
  }
  report('is searchable');
  return isAsWritten;
}

function unexpected(request: string, { status, text }: Pick<Answer, 'status' | 'text'>): CliError {
  return new CliError(`${request} returned ${status}: ${text}`);
}

/** Searches all indices. Returns the number of hits, and the indices in an aggregation with this name. */
async function search(elasticsearchUrl: string, body: unknown) {
  const send = () =>
    fetch(`${elasticsearchUrl.replace(/\/$/, '')}/_search`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(requestTimeoutMs),
    }).catch((cause) => {
      throw new CliError(`POST _search failed: ${toReason(cause)}`, { cause });
    });
  const deadline = performance.now() + searchableWithinMs;
  let response = await send();
  // After a start, Elasticsearch needs some seconds to open a large index.
  while (response.status === 503 && performance.now() < deadline)
    response = await Bun.sleep(pollMs).then(send);
  const text = await response.text();
  if (!response.ok) throw unexpected('POST _search', { status: response.status, text });
  // Elasticsearch's search API.
  const { aggregations, hits, _shards } = JSON.parse(text) as {
    _shards: { failures?: readonly { index: string }[] };
    aggregations?: { indices: { buckets: readonly { key: string }[] } };
    hits: { total: { value: number } };
  };
  return {
    hits: hits.total.value,
    indices: aggregations?.indices.buckets.map(({ key }) => key) ?? [],
    failedIndices: _shards.failures?.map(({ index }) => index) ?? [],
  };
}
