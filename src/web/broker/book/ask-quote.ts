import type { AskQuote } from '../../../insurance/people-files/book/renew-book.ts';
import { describeProblem } from '../../../lib/describe-problem.ts';
import { fetchWithRetries } from '../../../lib/fetch-with-retries.ts';
import { client, take } from '../../api.ts';
import { isPublished } from '../../session.ts';
import { createQuoteMemory } from './remember-quotes.ts';

/** A book has a request for each client, so it waits as long as a busy server asks for. */
async function fetchPatiently(request: Request): Promise<Response> {
  const { url, method, headers, signal } = request;
  const body = await request.text();
  return await fetchWithRetries({
    url,
    makeInit: async () => ({ method, headers, body }),
    read: async (response) => response,
    giveUp({ response, cause }) {
      if (response === undefined) throw cause;
      return response;
    },
    maxWaitMs: 60_000,
    signal,
  });
}

const remember = createQuoteMemory();

export function createAsker(signal: AbortSignal): AskQuote {
  const ask = remember(async (body) => {
    const answer = await client.POST('/v1/quotes', {
      body,
      signal,
      ...(!isPublished && { fetch: fetchPatiently }),
    });
    const { status } = answer.response;
    return status === 422 || status === 400
      ? { refusal: describeProblem(answer.error, status) }
      : await take(Promise.resolve(answer));
  });
  return async (body) => {
    signal.throwIfAborted();
    return await ask(body);
  };
}
