/**
 * Controls the time-out after which the server closes an idle connection. A connection also looks idle while its
 * request waits for a slow handler, or while the client of a streamed response pauses. So the time-out is suspended
 * when a request begins. That is safe, because each step of handling a request has its own deadline. The time-out is
 * restored when the response is written, or when its stream ends.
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
 * Wraps a streamed response body, and restores the connection's time-out when the body ends. The time-out is also
 * restored if the client reads nothing for `stalledMs`, and suspended again if it resumes. Preserves backpressure.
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
