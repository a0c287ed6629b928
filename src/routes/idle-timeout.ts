/**
 * Controls the time-out after which the server closes an idle connection. It would also cut off a request that is
 * waiting, and a stream whose client pauses. So it is suspended while a request is answered, because all parts of that
 * have their own deadlines, and restored with the answer or the end of its stream.
 */
export interface IdleTimeout {
  /** Suspends the time-out of the request's connection. */
  readonly hold: (request: Request) => void;
  /** Restores the time-out. */
  readonly release: (request: Request) => void;
  /** How long the client of a stream may read nothing before the time-out is restored. */
  readonly stalledMs: number;
}

type Chunk = Uint8Array<ArrayBuffer>;

/**
 * Wraps a body so that the time-out of its connection is suspended until the body ends or its client stalls, and again
 * when a stalled client continues to read. Preserves backpressure.
 */
export function holdingTimeout(
  body: ReadableStream<Chunk>,
  request: Request,
  { hold, release, stalledMs }: IdleTimeout,
): ReadableStream<Chunk> {
  const reader = body.getReader();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isStalled = false;
  const end = () => {
    clearTimeout(timer);
    release(request);
  };
  return new ReadableStream<Chunk>(
    {
      async pull(controller) {
        clearTimeout(timer);
        if (isStalled) hold(request);
        isStalled = false;
        try {
          const { done, value } = await reader.read();
          if (done) {
            end();
            return controller.close();
          }
          controller.enqueue(value);
        } catch (error) {
          end();
          throw error;
        }
        timer = setTimeout(() => {
          isStalled = true;
          release(request);
        }, stalledMs);
        timer.unref();
      },
      cancel(reason) {
        clearTimeout(timer);
        return reader.cancel(reason);
      },
    },
    { highWaterMark: 0 },
  );
}
