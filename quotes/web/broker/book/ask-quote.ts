import { client, take } from '../../../../web/api.ts';
import { openClient } from '../../../../web/client.ts';
import { readOrg } from '../../../../web/organization.ts';
import { isPublished } from '../../../../web/session.ts';
import type { AskQuote } from '../../../people-files/book/renew-book.ts';
import { describeRefusal } from '../../../people-files/refusals.ts';
import { createQuoteMemory } from './remember-quotes.ts';

/** By organization, because the same request gets another quote in each. */
const memories = new Map<string | undefined, ReturnType<typeof createQuoteMemory>>();

export function createAsker(signal: AbortSignal): AskQuote {
  const org = readOrg();
  const remember = memories.get(org) ?? createQuoteMemory();
  memories.set(org, remember);
  const ask = remember(async (body) => {
    // A book has a request for each client, so it waits as long as a busy server asks for.
    const answer = await (isPublished
      ? client.POST('/v1/quotes', { body, signal })
      : openClient(org).http.POST('/v1/quotes', { body, signal }));
    const { status } = answer.response;
    return status === 422 || status === 400
      ? { refusal: describeRefusal(answer.error, status) }
      : await take(Promise.resolve(answer));
  });
  return async (body) => {
    signal.throwIfAborted();
    return await ask(body);
  };
}
