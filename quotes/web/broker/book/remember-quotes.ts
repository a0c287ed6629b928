import { readEdition } from '../../../../web/edition.ts';
import type { AskQuote } from '../../../people-files/book/renew-book.ts';

/** A server's plans can change without notice, so its answers are not used for longer than this. */
const maxAgeMs = 600_000;

/**
 * Returns a function that gives an asker the answers of earlier ones, as long as the plans are the same. A change of one
 * client, or a visit to the plan finder, must not quote the whole book again.
 */
export function createQuoteMemory(): (ask: AskQuote, now?: number) => AskQuote {
  let memory:
    | { edition: number; since: number; answers: Map<string, Awaited<ReturnType<AskQuote>>> }
    | undefined;
  return (ask, now = Date.now()) => {
    const edition = readEdition();
    if (memory?.edition !== edition || now - memory.since > maxAgeMs)
      memory = { edition, since: now, answers: new Map() };
    const { answers } = memory;
    return async (body) => {
      const key = JSON.stringify(body);
      const answer = answers.get(key) ?? (await ask(body));
      answers.set(key, answer);
      return answer;
    };
  };
}
