import type { JsonInParts } from './answer.ts';

/** Shorter parts are sent together. */
const chunkLength = 65_536;

/**
 * Encodes each part only when the client is ready for it, and releases the parts when the stream ends in any way.
 *
 * @param signal of the client's connection
 */
export function streamParts(
  { parts, release }: JsonInParts<unknown>,
  signal: AbortSignal,
): ReadableStream<Uint8Array<ArrayBuffer>> {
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
        let chunk = '';
        while (unsent.length > 0 && chunk.length < chunkLength) chunk += unsent.pop();
        if (chunk !== '') return controller.enqueue(Buffer.from(chunk));
        end();
        controller.close();
      },
      cancel: end,
    },
    { highWaterMark: 0 },
  );
}
