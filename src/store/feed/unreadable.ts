import type { Logger } from '../../lib/log.ts';
import type { UnreadableMeter } from '../../metrics/store.ts';

/** A part of Planbase that reads the Redis stream of changes. */
type StreamReader = 'tail' | 'feed' | 'relay' | 'history';

/**
 * An entry of the stream that is not in the form that the commit function writes. Its revision is known, but not its
 * content.
 */
export class UnreadableEntryError extends Error {
  override readonly name = 'UnreadableEntryError';
  /** The revision in decimal digits. */
  readonly revision: string;

  constructor(revision: string, reason: string) {
    super(`unreadable entry ${revision} of the stream: ${reason}`);
    this.revision = revision;
  }
}

/** Maximum number of remembered reports. Entries are read repeatedly, but normally reported once. */
const maxReported = 1_000;

/** Logs and counts each unreadable entry once for each reader of this process. */
export class UnreadableEntries {
  /** Undefined in processes without metrics. */
  meter: UnreadableMeter | undefined;
  readonly #logger: Logger;
  readonly #reported = new Set<string>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  report(reader: StreamReader, { revision, message }: UnreadableEntryError): void {
    const key = `${reader} ${revision}`;
    if (this.#reported.has(key)) return;
    if (this.#reported.size >= maxReported) this.#reported.clear();
    this.#reported.add(key);
    this.meter?.skipped(reader);
    this.#logger.error({ reader, revision, reason: message }, 'unreadable stream entry, skipped');
  }
}
