/**
 * Follows the changes as server-sent events. It is no method of the client, so that only its users bundle it.
 *
 * The first connection fails like any call, so that a wrong URL is noticed. After that, whenever the stream ends, stalls,
 * or cannot be opened, it is opened again at `since`, after a growing pause. Only the client's signal, an expired
 * position, or a refusal that waiting cannot cure ends that.
 */
import type { ChangesQuery } from './changes.ts';
import type { Planbase } from './client.ts';
import type { Schemas } from './contract.ts';
import { PlanbaseError, take } from './error.ts';
import { readLines } from './lines.ts';
import { pickOptions } from './options.ts';
import { outageStatuses, sleep, toDelayMs } from './retries.ts';
import type { Settings } from './transport.ts';

export interface FollowOptions extends Omit<ChangesQuery, 'limit'>, Settings {
  /** Gets each error that is waited out. If it throws, the loop does. */
  readonly onOutage?: (error: PlanbaseError) => void;
}

export interface Feed extends AsyncIterable<Schemas['Change']> {
  /** Where the changes continue. It passes a change only when the loop asks for the next one. */
  since: string | undefined;
}

/** Yields each change once, as it happens, and resumes after outages. Throws `too-old` if the position has expired. */
export function follow(client: Planbase, options: FollowOptions = {}): Feed {
  const planbase = client.with(pickOptions(options));
  const { signal } = planbase;
  const feed: Feed = {
    since: options.since,
    async *[Symbol.asyncIterator]() {
      let hasConnected = false;
      for (let failures = 0; ; failures++) {
        const { since } = feed;
        try {
          const body = await open(planbase, { ...options, since });
          hasConnected = true;
          yield* readEvents(body, feed, signal, () => {
            failures = 0;
          });
        } catch (error) {
          signal?.throwIfAborted();
          if (!hasConnected || !isOutage(error)) throw error;
          options.onOutage?.(error);
        }
        await sleep(toDelayMs(failures), signal);
      }
    },
  };
  return feed;
}

async function open({ http }: Planbase, { since, hasChangeSets }: FollowOptions) {
  const result = await http.GET('/v1/changes', {
    params: { query: { ...(since !== undefined && { since }), ...(hasChangeSets && { hasChangeSets }) } },
    headers: { accept: 'text/event-stream' },
    parseAs: 'stream',
  });
  const body = await take(result);
  const { status, headers } = result.response;
  if (body && headers.get('content-type')?.startsWith('text/event-stream')) return body;
  const message = 'The response is not an event stream. Check the URL and any proxy.';
  throw new PlanbaseError('unexpected-response', message, { status });
}

/** Planbase sends an event's data as one line, after its ID and its name. A heartbeat is a comment and an ID. */
async function* readEvents(
  body: ReadableStream<Uint8Array>,
  feed: Feed,
  signal: AbortSignal | undefined,
  onProgress: () => void,
): AsyncGenerator<Schemas['Change'], void> {
  const decoder = new TextDecoder();
  let previous = '';
  for await (const bytes of readLines(body)) {
    signal?.throwIfAborted();
    const line = decoder.decode(bytes).trimEnd();
    const value = line.slice(line.indexOf(':') + 1).trimStart();
    if (previous === 'event: resync')
      throw new PlanbaseError('too-old', JSON.parse(value).reason, { status: 410 });
    if (previous === 'event: change') {
      const change: Schemas['Change'] = JSON.parse(value);
      yield change;
      feed.since = change.position;
      onProgress();
    } else if (previous === ': heartbeat' && line.startsWith('id:')) {
      feed.since = value;
      onProgress();
    }
    previous = line;
  }
}

function isOutage(error: unknown): error is PlanbaseError {
  if (!(error instanceof PlanbaseError)) return false;
  const { code, status } = error;
  // A proxy's error page can have any status, but its 401 is about the token.
  if (code === 'unexpected-response') return status !== 401;
  return status === 0 || status >= 500 || outageStatuses.includes(status);
}
