import { toReason } from '../../lib/error-reason.ts';
import type { Logger } from '../../lib/log.ts';
import { untilReplicated } from '../barrier.ts';
import { type Blocking, untilReady } from '../connection.ts';
import {
  pageBytes,
  pageEntries,
  parsePrefix,
  type RawEntry,
  readBodies,
  type StreamEntry,
  toRevision,
  toStreamEntry,
  withinBytes,
} from '../feed/stream.ts';
import { readInfoField } from '../info-field.ts';
import { type Follower, freshMs } from './follower.ts';
import { type Recent, type RecentDeps, readRecent } from './recent.ts';
import { type Run, toRuns } from './runs.ts';

/*
 * The tail is the loop in which an API process reads the stream of changes, like `tail -f`. It passes each entry to its
 * followers, such as the plan cache and the change feed. It has three states:
 *
 * lost       Nothing is known: at the start, and whenever memory may be wrong. The tail reads the end of the stream
 *            backwards and passes it to the followers, which start again from it. Then the tail is following.
 * following  Reads the entries after its position, over and over. Each entry names the revision before it, so the tail
 *            takes an entry only if it names the position. The tail is lost, and its followers drop their state, when
 *              - an entry names another revision (a gap: the stream was trimmed past this process),
 *              - an entry is unreadable: it is unknown which plan in memory it has made stale,
 *              - the stream's head is behind the position, or ahead of it with nothing in between (Redis was rewound
 *                or emptied),
 *              - after a reconnect Redis has another run_id: a restarted Redis may have lost its last second and
 *                received other changes since, which no position would show.
 * disconnected
 *            No connection, or a read without an answer in time. The position is kept; after the reconnect the tail
 *            continues from it if Redis is the same.
 *
 * The entries of a transaction are applied in one turn of the event loop, so no request sees only some of them.
 *
 * After an unreadable entry, the followers restart from the entries that come after it, so it is skipped.
 *
 * The tail gives its followers every entry once and in order until it is lost. It confirms only the time at which a
 * read was SENT, and only if it has everything up to the head that this read returned. If Redis had nothing new while
 * the read was blocked, it confirms the end of that time. So a frozen process, a half-open connection and an answer
 * that waited in a socket are not mistaken for fresh state. No other process needs the tail; SIGKILL leaves nothing
 * behind.
 */

interface TailDeps extends RecentDeps {
  /** A dedicated connection. */
  readonly blocking: Blocking;
  readonly followers: readonly Follower[];
  readonly logger: Logger;
  /** Called with the sequence number of a revision, or of a search key's revocation, that Redis has lost. */
  readonly onLoss?: (lost: number) => void;
}

/** Maximum time for which a read is blocked. */
const maxBlockMs = 700;
/** A blocking read must return at least this long before the followers' state would count as stale. */
const marginMs = 200;
/** If an answer takes longer, the connection is half open. */
const answerMs = 2_000;
const recentMs = 30_000;
/** Pause after a read that returned entries, so that the next read gets several at once. */
const pauseMs = 10;

/** Follows the stream for the followers of one process. */
export class Tail {
  readonly #deps: TailDeps;
  /** Revision of the last entry that was applied; undefined in the state "lost". */
  #position: number | undefined;
  #runId: string | undefined;
  /** The newest revision that this process has ever seen. */
  #newest = 0;
  /** The sequence number of the last revocation of a search key that this process has seen. */
  #newestRevocation = 0;
  /** How often Redis has come back without revisions that this process had seen. */
  losses = 0;
  /** Counts connections. `#identified` is the count at which Redis' `run_id` was last checked. */
  #connection = 1;
  #identified = 0;
  /** The time that was last passed to the followers' `confirm`. */
  #confirmedMs = 0;

  constructor(deps: TailDeps) {
    this.#deps = deps;
    deps.blocking.on('ready', () => {
      this.#connection += 1;
    });
  }

  /** Follows the stream until `signal` is aborted. */
  async follow(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        await this.#step();
      } catch (error) {
        const reason = toReason(error);
        this.#deps.logger.warn({ reason }, 'change stream disconnected');
        await Bun.sleep(50);
      }
    }
  }

  async #step(): Promise<void> {
    const { blocking, followers } = this.#deps;
    await untilReady(blocking, answerMs);
    if (this.#identified !== this.#connection) await this.#identify();
    else if (this.#position !== undefined) await this.#read(this.#position);
    else {
      const recent = await this.#inTime(readRecent(blocking, this.#deps), recentMs);
      if (isMissing(this.#newest, recent)) this.#reportLoss(recent.position);
      for (const follower of followers) follower.restart(recent);
      this.#position = recent.position;
      this.#newest = recent.position;
    }
  }

  async #identify(): Promise<void> {
    const connection = this.#connection;
    const info = await this.#inTime(this.#deps.blocking.info('server'));
    const runId = readInfoField(info, 'run_id');
    if (runId !== this.#runId) this.#lose('another Redis');
    this.#runId = runId;
    this.#identified = connection;
  }

  async #read(from: number): Promise<void> {
    const { blocking, followers, names } = this.#deps;
    const sentMs = performance.now();
    const dueMs = this.#confirmedMs + freshMs - marginMs;
    const blockMs = Math.ceil(Math.min(Math.max(dueMs - sentMs, 1), maxBlockMs));
    const state = blocking.hmget(names.state, 'head', 'newestRevocation');
    const read = blocking.xread(
      'COUNT',
      pageEntries,
      'BLOCK',
      blockMs,
      'STREAMS',
      names.changes,
      `${from}-0`,
    );
    // Redis runs this after the blocking read, so it shows all trimming up to the time that is confirmed below.
    const first = blocking.xrange(names.changes, '-', '+', 'COUNT', 1);
    const [[headText, revocation], answer, [oldest]] = await this.#inTime(Promise.all([state, read, first]));
    const answeredMs = performance.now();
    // [[stream, entries]], or null after a time-out.
    const found = (answer?.[0]?.[1] ?? []) as RawEntry[];
    // Wait for the replicas even after an empty read, or a former primary could make stale followers seem fresh.
    await this.#inTime(untilReplicated(blocking));
    this.#followRevocations(Number(revocation ?? 0));
    const headNumber = Number(headText ?? 0);
    if (headNumber < from) return this.#lose('Redis was rewound');
    if (headNumber > from && found.length === 0) return this.#lose('the stream was emptied');
    const { readable, unreadable } = parsePrefix(found);
    const runs = toRuns(readable);
    // A full page may end in the middle of a transaction, so leave its last run for the next read.
    if (readable.length === pageEntries && runs.length > 1) runs.pop();
    for (let rest: readonly Run[] = runs; rest.length > 0;) {
      const page = withinBytes(rest, pageBytes);
      if (!(await this.#takeAll(page))) return this.#lose('a gap in the stream');
      rest = rest.slice(page.length);
    }
    if (unreadable !== undefined) {
      this.#deps.unreadable.report('tail', unreadable);
      return this.#lose('an unreadable entry');
    }
    for (const follower of followers) follower.trim?.(oldest ? toRevision(oldest[0]) : this.#newest + 1);
    if (this.#position !== undefined && headNumber <= this.#position) {
      // If Redis' clock was adjusted, the read may have timed out early. So never confirm a time after the reply.
      this.#confirmedMs = answer === null ? Math.min(sentMs + blockMs, answeredMs) : sentMs;
      for (const follower of followers) follower.confirm(this.#confirmedMs);
    }
    if (found.length > 0) await Bun.sleep(pauseMs);
  }

  /** Applies entries to the followers. Returns false if there is a gap before an entry, or if it was trimmed. */
  async #takeAll(runs: readonly Run[]): Promise<boolean> {
    const { blocking, names, followers } = this.#deps;
    const changes = runs.flatMap(({ entries }) => entries);
    const bodies = (await this.#inTime(readBodies(blocking, names, changes))).values();
    for (const run of runs) {
      const prepared: StreamEntry[] = [];
      for (const change of run.entries) {
        const body = bodies.next().value;
        const position = prepared.at(-1)?.revision ?? this.#position;
        if (body === undefined || Number(change.previous) !== position) return false;
        const entry = toStreamEntry(change, body);
        for (const follower of followers) {
          const preparing = follower.prepare?.(entry);
          if (preparing !== undefined) await preparing;
        }
        prepared.push(entry);
      }
      for (const entry of prepared) {
        for (const follower of followers) follower.apply(entry);
        this.#position = entry.revision;
        this.#newest = entry.revision;
      }
    }
    return true;
  }

  /** A revocation is not in the stream, so only its number shows that Redis has lost it. */
  #followRevocations(newest: number): void {
    if (newest < this.#newestRevocation) {
      this.#deps.logger.error('redis has lost the revocation of a search key');
      this.#deps.onLoss?.(this.#newestRevocation);
    }
    this.#newestRevocation = newest;
  }

  #reportLoss(found: number): void {
    this.#deps.onLoss?.(this.#newest);
    this.losses += 1;
    this.#deps.logger.error({ newest: this.#newest, found }, 'redis has lost confirmed writes');
  }

  #lose(reason: string): void {
    // The first connection also gets here, but has no state to drop, so it is not logged.
    if (this.#runId !== undefined)
      this.#deps.logger.info({ reason, position: this.#position }, 'cache reset');
    this.#position = undefined;
    for (const follower of this.#deps.followers) follower.reset();
  }

  /** Closes the connection if no answer comes in time, so that its commands reject. */
  async #inTime<T>(answer: Promise<T>, timeoutMs = answerMs): Promise<T> {
    const { blocking } = this.#deps;
    const timer = setTimeout(() => {
      // With Sentinels, ioredis 6.2.0 never reconnects if `disconnect` is called while it is connecting.
      if (blocking.status === 'ready') blocking.disconnect(true);
    }, timeoutMs);
    try {
      return await answer;
    } finally {
      clearTimeout(timer);
    }
  }
}

/**
 * Whether Redis has lost the entry of `revision`. A revision that is older than all entries in `run` does not count as
 * lost, because it may just have been trimmed.
 */
function isMissing(revision: number, { position, run }: Recent): boolean {
  const [oldest] = run;
  if (position < revision) return true;
  return (
    oldest !== undefined && oldest.revision <= revision && run.every((entry) => entry.revision !== revision)
  );
}
