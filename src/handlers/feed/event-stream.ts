import { delay } from '../../lib/delay.ts';
import { Failure } from '../../lib/failure.ts';
import type { Caller } from '../../store/caller.ts';
import type { Page } from '../../store/feed/feed.ts';
import type { FeedSubscription } from '../../store/feed/feed-subscription.ts';
import type { StreamEntry } from '../../store/feed/stream.ts';
import type { Client, Context } from '../context.ts';
import { encodePosition } from '../revision-names.ts';
import { toItem } from './items.ts';

/** Parameters of one event stream. */
interface EventStreamDeps {
  readonly context: Context;
  readonly client: Client;
  readonly caller: Caller;
  /** The position to continue from. */
  readonly since: number;
  readonly hasChangeSets: boolean;
  /** Called once with the reason when the stream ends. */
  readonly onEnd: (reason: EndReason) => void;
}

/** The reason that is sent to the client, or `gone` if the client is unreachable. */
type EndReason = 'resync' | 'expired' | 'slow' | 'stopping' | 'gone';

type Chunk = Uint8Array<ArrayBuffer>;

/** Limits of one chunk, unless a single change is larger; a stream holds one chunk while its client reads nothing. */
const maxChunk = { changes: 128, bytes: 65_536 };
/** Time between two attempts to read while Redis is unreachable. */
const retryMs = 500;
/** Maximum delay of a timer. */
const maxTimerMs = 2_147_483_647;
const encoder = new TextEncoder();

/*
 * One client that follows the feed as server-sent events (HTML, "Server-sent events").
 *
 * The client sets the pace: the stream asks for another chunk only when the last one has gone into its socket (`pull`),
 * so it holds at most one chunk and a position.
 *
 * reading   A chunk is requested: reads changes after the position, from memory or from Redis. If there are none, it
 *           waits until the feed has a change that the caller may see, and after `feedHeartbeatMs` sends a comment
 *           instead, with its position as the id, so that a client whose organization is quiet does not fall behind.
 * resting   No chunk is requested: the client has not read the last one yet. If changes wait for `feedSlowMs`, the
 *           client is disconnected.
 * ended     The stream sends the reason (`resync`, `expired`, `slow`, `stopping`) and closes; or the client is gone, or
 *           the process dies. The client continues from its last id at any process: the stream stores nothing.
 *
 * While Redis is unreachable and the position is not in memory, the stream retries every `retryMs`.
 */
export class EventStream {
  readonly body: ReadableStream<Chunk>;
  readonly #deps: EventStreamDeps;
  readonly #subscription: FeedSubscription;
  readonly #ended = new AbortController();
  #expiry: ReturnType<typeof setTimeout> | undefined;
  #controller: ReadableStreamDefaultController<Chunk> | undefined;
  #slowTimer: ReturnType<typeof setTimeout> | undefined;
  #position: number;
  /** Whether there were more changes after the last read. */
  #hasMore = false;

  constructor(deps: EventStreamDeps) {
    this.#deps = deps;
    this.#position = deps.since;
    this.#subscription = deps.context.feed.subscribe(deps.caller);
    this.body = new ReadableStream<Chunk>({
      start: (controller) => {
        this.#controller = controller;
        // Send the first bytes at once: they show the client that it is connected.
        this.#send('retry: 1000\n\n');
        // Start the timer only after the caller has the stream: the token may have expired already.
        queueMicrotask(() => this.#untilExpiry());
      },
      pull: async () => {
        clearTimeout(this.#slowTimer);
        try {
          await this.#next();
        } catch (error) {
          this.#release('gone');
          throw error;
        }
        if (!this.#ended.signal.aborted) this.#watchClient();
      },
      cancel: () => this.#release('gone'),
    });
    this.#onAbort(deps.client.signal, () => this.#release('gone'));
    this.#onAbort(deps.context.closing, () =>
      this.#end('stopping', 'The server is shutting down. Reconnect.'),
    );
  }

  #onAbort(signal: AbortSignal, end: () => void): void {
    if (signal.aborted) end();
    else signal.addEventListener('abort', end, { once: true, signal: this.#ended.signal });
  }

  /** Sends one chunk, or ends. */
  async #next(): Promise<void> {
    const endsMs = performance.now() + this.#deps.context.feedHeartbeatMs;
    const { signal } = this.#ended;
    while (!signal.aborted) {
      const page = await this.#read();
      if (signal.aborted) return;
      if (page !== undefined && page.kind !== 'changes') {
        const since = page.kind === 'lost' ? page.oldest : this.#position;
        const detail =
          "The position is too old. Export all plans again, then continue from the export's Change-Token.";
        return this.#end('resync', detail, since);
      }
      if (page !== undefined) {
        this.#position = page.reached;
        this.#hasMore = page.hasMore;
        if (page.changes.length > 0)
          return this.#send(
            page.changes.map((change) => formatEvent(change, this.#deps.hasChangeSets)).join(''),
          );
      }
      const leftMs = endsMs - performance.now();
      if (leftMs <= 0) return this.#send(`: heartbeat\nid: ${encodePosition(this.#position)}\n\n`);
      if (page === undefined) await delay(Math.min(leftMs, retryMs), signal);
      else await this.#subscription.changed(leftMs, signal);
    }
  }

  /** Returns undefined while Redis is unreachable. */
  async #read(): Promise<Page | undefined> {
    const { context, caller } = this.#deps;
    try {
      return await context.feed.read(caller, this.#position, maxChunk, true);
    } catch (error) {
      if (error instanceof Failure) return undefined;
      throw error;
    }
  }

  #watchClient(): void {
    this.#slowTimer = setTimeout(() => {
      const hasUnread = this.#hasMore || this.#subscription.newest > this.#position;
      if (hasUnread) this.#end('slow', 'The client is reading too slowly. Reconnect.');
      else this.#watchClient();
    }, this.#deps.context.feedSlowMs);
  }

  #untilExpiry(): void {
    if (this.#ended.signal.aborted) return;
    const leftMs = this.#deps.client.principal.expiresAtS * 1_000 - Date.now();
    if (leftMs <= 0) this.#end('expired', 'The token has expired. Reconnect with a new one.');
    else this.#expiry = setTimeout(() => this.#untilExpiry(), Math.min(leftMs, maxTimerMs));
  }

  #end(event: Exclude<EndReason, 'gone'>, reason: string, since = this.#position): void {
    if (this.#ended.signal.aborted) return;
    this.#send(`event: ${event}\ndata: ${JSON.stringify({ reason, since: encodePosition(since) })}\n\n`);
    this.#release(event);
    this.#controller?.close();
  }

  #send(text: string): void {
    this.#controller?.enqueue(encoder.encode(text));
  }

  #release(reason: EndReason): void {
    if (this.#ended.signal.aborted) return;
    clearTimeout(this.#expiry);
    clearTimeout(this.#slowTimer);
    this.#ended.abort();
    this.#subscription.close();
    this.#deps.onEnd(reason);
  }
}

function formatEvent(change: StreamEntry, hasChangeSets: boolean): string {
  return `id: ${encodePosition(change.revision)}\nevent: change\ndata: ${toItem(change, hasChangeSets)}\n\n`;
}
