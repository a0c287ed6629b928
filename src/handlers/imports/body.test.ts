import { expect, test } from 'bun:test';
import type { Line } from '../../lib/json/lines.ts';
import { Body } from './body.ts';

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** Returns a body, and functions that send its data and end it like a client. */
function openBody(closing: AbortSignal, idleMs = 60_000) {
  let controller: ReadableStreamDefaultController<Uint8Array> | undefined;
  const stream = new ReadableStream<Uint8Array>({
    start(streamController) {
      controller = streamController;
    },
  });
  const body = new Body(stream.getReader(), 100, idleMs, closing);
  return {
    body,
    lines: body.lines(),
    send: (text: string) => controller?.enqueue(encoder.encode(text)),
    end: () => controller?.close(),
  };
}

const decodeLine = ({ number, bytes }: Line) => [number, bytes && decoder.decode(bytes)];

async function readRest(lines: AsyncIterable<Line>) {
  return (await Array.fromAsync(lines)).map(decodeLine);
}

test('yields the lines of a complete body', async () => {
  const { body, lines, send, end } = openBody(new AbortController().signal);
  send('one\ntwo\n');
  end();
  expect(await readRest(lines)).toEqual([
    [1, 'one'],
    [2, 'two'],
  ]);
  await body.close();
});

test('ends with a placeholder for the next line at shutdown', async () => {
  const closing = new AbortController();
  const { body, lines, send } = openBody(closing.signal);
  send('one\ntwo\n');
  expect(decodeLine((await lines.next()).value as Line)).toEqual([1, 'one']);
  expect(decodeLine((await lines.next()).value as Line)).toEqual([2, 'two']);
  const next = lines.next();
  closing.abort();
  expect(decodeLine((await next).value as Line)).toEqual([3, undefined]);
  expect((await lines.next()).done).toBe(true);
  await body.close();
});

test('ends an idle body with a placeholder, and reports why', async () => {
  const { body, lines, send } = openBody(new AbortController().signal, 50);
  send('one\n{"tw');
  expect(decodeLine((await lines.next()).value as Line)).toEqual([1, 'one']);
  expect(body.cut).toBeUndefined();
  expect(decodeLine((await lines.next()).value as Line)).toEqual([2, '{"tw']);
  expect(decodeLine((await lines.next()).value as Line)).toEqual([3, undefined]);
  expect((await lines.next()).done).toBe(true);
  expect(body.cut).toBe('idle');
  await body.close();
});

test('yields a partial line at shutdown, then the placeholder', async () => {
  const closing = new AbortController();
  const { body, lines, send } = openBody(closing.signal);
  send('one\n{"tw');
  expect(decodeLine((await lines.next()).value as Line)).toEqual([1, 'one']);
  const next = lines.next();
  closing.abort();
  expect(decodeLine((await next).value as Line)).toEqual([2, '{"tw']);
  expect(await readRest(lines)).toEqual([[3, undefined]]);
  await body.close();
});

test('drops data that arrives after shutdown until the client ends', async () => {
  const closing = new AbortController();
  const { body, lines, send, end } = openBody(closing.signal);
  const next = lines.next();
  closing.abort();
  expect(decodeLine((await next).value as Line)).toEqual([1, undefined]);
  const closed = body.close();
  send('one\n');
  send('two\n');
  end();
  await closed;
});

test('closes a body whose client has disconnected after it was cut', async () => {
  const { readable, writable } = new TransformStream();
  const body = new Body(readable.getReader(), 1_024, 60_000, AbortSignal.abort());
  await readRest(body.lines());
  const closed = body.close();
  await writable.abort(new Error('The connection was closed'));
  expect(await closed).toBeUndefined();
});
