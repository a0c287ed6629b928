import { expect, test } from 'bun:test';
import plan from '../../../test/fixtures/plan.json' with { type: 'json' };
import { type ImportOptions, LineWriter } from './line-writer.ts';

/** Returns a function that writes a line, in a process that refuses its store, and describes the answer. */
function startImport({ closing = new AbortController().signal, isIdle = false, leftS = 600 }) {
  const writer = new LineWriter({
    context: {
      closing,
      bodyBytes: 10_000,
      identity: { refusal: 'another store' },
      counts: { importLine() {} },
    },
    principal: { expiresAtS: Date.now() / 1_000 + leftS },
    isIdle: () => isIdle,
  } as unknown as ImportOptions);
  return async () => {
    const { answer, isLast } = writer.write({ number: 1, bytes: Buffer.from(JSON.stringify(plan)), end: 0 });
    return { status: JSON.parse(await answer).status, isLast };
  };
}

test.each([
  ['the server shuts down', 503, { closing: AbortSignal.abort() }],
  ['the client is idle', 408, { isIdle: true }],
  ['the token has expired', 401, { leftS: -1 }],
])('when %s, an import ends with %d for the next line', async (_, status, state) => {
  expect(await startImport(state)()).toEqual({ status, isLast: true });
});

test('an import ends after a line that the store could not take', async () => {
  const write = startImport({});
  expect(await write()).toEqual({ status: 503, isLast: false });
  expect(await write()).toEqual({ status: 503, isLast: true });
});
