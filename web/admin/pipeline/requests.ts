/** The Pipeline page's requests. */

import { toOrgHeaders } from '../../../packages/planbase-client/organization.ts';
import { client, take, toReason } from '../../api.ts';
import { ProblemError } from '../../problem.ts';
import type { Pipeline, Silence } from './reading.ts';

export const refreshMs = 2_000;
/** The API waits two seconds for Elasticsearch, and two for Redis. */
const answerWithinMs = 6_000;

/** Gives up on a request that gets no answer, so that a frozen API cannot leave old figures on the page. */
export async function inTime<Value>(send: (signal: AbortSignal) => Promise<Value>): Promise<Value> {
  const ending = new AbortController();
  const timer = setTimeout(() => ending.abort(), answerWithinMs);
  try {
    return await send(ending.signal);
  } catch (error) {
    throw ending.signal.aborted ? new Error(`No answer within ${answerWithinMs / 1_000} seconds.`) : error;
  } finally {
    clearTimeout(timer);
  }
}

/** Like `take`, for an answer without a body. */
export async function takeNothing(request: Parameters<typeof take>[0]): Promise<void> {
  if ((await request).response.status !== 204) await take(request);
}

/** Returns the problem that the API itself has answered with; undefined if it, or a proxy, has only failed. */
export const findProblem = (error: unknown) =>
  error instanceof ProblemError && error.problem.type !== undefined ? error.problem : undefined;

/** Never rejects: that the figures are missing is a finding, too. */
export async function askPipeline(): Promise<Pipeline | Silence> {
  try {
    const [pipeline, consumers] = await Promise.all([
      inTime((signal) => take(client.GET('/v1/pipeline', { signal }))),
      // The other figures are useful without this count.
      inTime((signal) => take(client.GET('/v1/pipeline/consumers', { signal }))).catch(() => undefined),
    ]);
    return { ...pipeline, consumers };
  } catch (error) {
    const problem = findProblem(error);
    if (problem === undefined) return { cause: 'api', reason: toReason(error) };
    const reason = problem.detail ?? toReason(error);
    // Without the identity provider's keys, the API answers with the same type of problem.
    const isRedis = problem.status === 503 && /\bstore\b|Redis/.test(reason);
    return { cause: isRedis ? 'redis' : 'refused', reason };
  }
}

export const askIndexing = (objectId: string, org?: string) =>
  inTime((signal) =>
    take(
      client.GET('/v1/plans/{objectId}/indexing', {
        params: { path: { objectId } },
        headers: toOrgHeaders(org),
        signal,
      }),
    ),
  );
