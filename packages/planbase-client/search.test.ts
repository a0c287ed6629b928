import { expect, test } from 'bun:test';
import { readAdvice, type SearchAdvice } from './index.ts';
import { failure, lost, open, problem } from './network.fixture.ts';

const headers = {
  'search-advice': String.raw`"Write \"a, b\".", "Ends with \\", "Third"`,
};
const expected = {
  advice: ['Write "a, b".', 'Ends with \\', 'Third'],
};
const hits = [{ objectId: 'a' }];
const page = (cursor?: string) => Response.json({ hits, cursor }, { headers });

test('readAdvice reads both headers as lists', () => {
  expect(readAdvice(page())).toEqual(expected);
  expect(readAdvice(new Response())).toEqual({ advice: [] });
});

test('onAdvice is called once for each search that has advice, and the results stay as they are', async () => {
  const { planbase } = open([page(), page('next'), page(), Response.json({ hits })]);
  const received: SearchAdvice[] = [];
  const options = { onAdvice: (advice: SearchAdvice) => received.push(advice) };
  expect(await planbase.search({}, options)).toStrictEqual({ hits });
  expect(await Array.fromAsync(planbase.hits({}, options))).toHaveLength(2);
  await planbase.search({}, options);
  expect(received).toEqual([expected, expected]);
});

test.each([
  ['is refused', problem(422, 'invalid-body')],
  ['gets no response', lost],
])('a loop that is left early closes its cursor, and ends normally if that %s', async (_, answer) => {
  const { planbase, requests } = open([page('next'), answer]);
  for await (const _ of planbase.hits({ size: 1 })) break;
  expect(await Promise.all(requests.map((request) => request.json()))).toEqual([
    { size: 1, paged: true },
    { size: 1, paged: true, cursor: 'next', closeCursor: true },
  ]);
});

test('a loop whose onAdvice throws closes its cursor', async () => {
  const closed = Promise.withResolvers<void>();
  const { planbase } = open([page('next'), () => closed.resolve() ?? page()]);
  const onAdvice = () => {
    throw new Error('unsound');
  };
  await expect(Array.fromAsync(planbase.hits({}, { onAdvice }))).rejects.toThrow('unsound');
  await closed.promise;
});

test('an aborted loop closes its cursor', async () => {
  const stop = new AbortController();
  const closed = Promise.withResolvers<void>();
  const answers = [page('next'), () => closed.resolve() ?? page()];
  const { planbase, requests } = open(answers, { signal: stop.signal });
  expect(await failure(Array.fromAsync(planbase.hits({}), () => stop.abort('stopped')))).toBe('stopped');
  await closed.promise;
  expect(await requests[1].json()).toMatchObject({ closeCursor: true });
});

test("a loop closes nothing on its last page, or if the cursor is the program's own", async () => {
  const { planbase, requests } = open([page(), page('next')]);
  for await (const _ of planbase.hits({})) break;
  for await (const _ of planbase.hits({ cursor: 'mine' })) break;
  expect(requests).toHaveLength(2);
});
