import { setImmediate } from 'node:timers/promises';
import type { Line } from '../../lib/json/lines.ts';

/**
 * Limits of lines in flight: those that are read, but whose answers the client has not read. One line is always
 * allowed.
 */
export interface Bounds {
  readonly lines: number;
  /** Bytes of lines, or of their answers if these are longer. */
  readonly bytes: number;
}

/** The answer to a line that is being written. */
export interface PendingAnswer {
  /** Rejects only for unexpected errors, which cut off the answers. */
  readonly answer: Promise<string>;
  /** Whether this line is the last one to read. */
  readonly isLast: boolean;
}

interface Entry {
  bytes: number;
  /** The line's answer; undefined while the line is being written. */
  text: string | undefined;
}

const chunkBytes = 65_536;
const blankLine = new Uint8Array([0x0a]);
/** Time after which the import yields to the event loop. */
const turnMs = 5;

/**
 * Writes lines as they arrive, and returns a stream of the answers in the same order.
 *
 * Two loops share a queue of entries, one for each line in flight. `writeLines` reads a line when the queue has room
 * and passes it to `write`; `pull`, which runs only while the client reads, waits for the answer of the first entry and
 * sends all consecutive answers that are ready. So if a client reads no answers, the queue fills up and reading stops.
 * The loops end with the body, with a line whose answer `isLast`, or when the client disconnects. In the last case,
 * lines in flight are completed, but not answered.
 *
 * @param cancel ends the reading of lines; called at the end, and before if the client disconnects
 * @param heartbeatMs time without an answer after which a blank line is sent
 * @param conclude returns the text after all answers
 */
export function answerLines(
  lines: AsyncIterable<Line>,
  write: (line: Line) => PendingAnswer,
  cancel: () => Promise<void>,
  bounds: Bounds,
  heartbeatMs: number,
  conclude?: () => string,
): ReadableStream<Uint8Array<ArrayBuffer>> {
  const encoder = new TextEncoder();
  const queue: Entry[] = [];
  let state: 'new' | 'reading' | 'read' | 'gone' = 'new';
  let failure: { readonly error: unknown } | undefined;
  let changed = Promise.withResolvers<void>();
  const notify = () => {
    changed.resolve();
    changed = Promise.withResolvers();
  };

  const hasRoom = (bytes: number) =>
    queue.length === 0 ||
    (queue.length < bounds.lines && queue.reduce((sum, entry) => sum + entry.bytes, bytes) <= bounds.bytes);

  const start = (line: Line): boolean => {
    const entry: Entry = { bytes: line.bytes?.length ?? 0, text: undefined };
    const { answer, isLast } = write(line);
    queue.push(entry);
    answer.then(
      (text) => {
        entry.text = text;
        entry.bytes = Math.max(entry.bytes, text.length);
        notify();
      },
      (error: unknown) => {
        failure ??= { error };
        notify();
      },
    );
    return isLast;
  };

  const writeLines = async () => {
    let turnEndsMs = performance.now() + turnMs;
    try {
      for await (const line of lines) {
        if (performance.now() > turnEndsMs) {
          await setImmediate();
          turnEndsMs = performance.now() + turnMs;
        }
        while (state === 'reading' && failure === undefined && !hasRoom(line.bytes?.length ?? 0)) {
          await changed.promise;
        }
        if (state !== 'reading' || failure !== undefined || start(line)) break;
      }
    } catch (error) {
      failure ??= { error };
    }
    await cancel();
    if (state === 'reading') state = 'read';
    notify();
  };

  const takeAnswers = (): string => {
    let text = '';
    for (;;) {
      const first = queue[0]?.text;
      if (first === undefined || text.length >= chunkBytes) return text;
      text += first;
      queue.shift();
    }
  };

  return new ReadableStream(
    {
      async pull(controller) {
        if (state === 'new') {
          state = 'reading';
          void writeLines();
        }
        const dueMs = performance.now() + heartbeatMs;
        while (state !== 'gone') {
          const text = takeAnswers();
          if (text !== '') {
            notify();
            return controller.enqueue(encoder.encode(text));
          }
          if (failure !== undefined) throw failure.error;
          if (state === 'read' && queue.length === 0) {
            if (conclude !== undefined) controller.enqueue(encoder.encode(conclude()));
            return controller.close();
          }
          const leftMs = dueMs - performance.now();
          if (leftMs <= 0) return controller.enqueue(blankLine);
          await within(leftMs, changed.promise);
        }
      },
      async cancel() {
        state = 'gone';
        notify();
        await cancel();
      },
    },
    { highWaterMark: 0 },
  );
}

/** Resolves with the promise, or after `ms`. */
async function within(ms: number, promise: Promise<void>): Promise<void> {
  const { promise: over, resolve } = Promise.withResolvers<void>();
  const timer = setTimeout(resolve, ms);
  try {
    await Promise.race([promise, over]);
  } finally {
    clearTimeout(timer);
  }
}
