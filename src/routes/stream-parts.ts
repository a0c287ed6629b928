import type { JsonInParts } from './answer.ts';

/**
 * Encodes each part only when the client is ready for it, and releases the parts when the stream ends in any way.
 *
 * @param signal aborted when the client disconnects
 */
export function streamParts(
  { parts, release }: JsonInParts<unknown>,
  signal: AbortSignal,
): ReadableStream<Uint8Array> {
  const unsent = parts.toReversed();
  const end = () => {
    unsent.length = 0;
    signal.removeEventListener('abort', end);
    release();
  };
  if (signal.aborted) end();
  else signal.addEventListener('abort', end);
  return new ReadableStream(
    {
      pull(controller) {
        const part = unsent.pop();
        if (part !== undefined)
          return controller.enqueue(typeof part === 'string' ? Buffer.from(part) : part);
        end();
        controller.close();
      },
      cancel: end,
    },
    { highWaterMark: 0 },
  );
}
