import { expect, test } from 'bun:test';
import { Import } from './writes.ts';

/** An import of plans with seven variants each, and an API that records their numbers and answers with `refuse`. */
function open(count, refuse = (_numbers) => undefined) {
  const plans = Array.from({ length: count }, (_, number) => {
    const objectIds = [0, 1, 2, 3, 4, 5, 6].map((variant) => `${number}-0${variant}`);
    const read = async () => objectIds.map((objectId) => ({ objectId }));
    return { name: `Plan ${number}`, objectIds, length: 1, read };
  });
  const prepared = new Import(plans, { apply: { before: [], after: [] }, undo: { before: [], after: [] } });
  const sent = [];
  const send = async (_method, _path, { writes }, headers) => {
    const numbers = [...new Set(writes.map(({ objectId }) => Number.parseInt(objectId, 10)))];
    sent.push({ numbers, headers });
    return refuse(numbers) ?? Response.json({});
  };
  const apply = (signal = new AbortController().signal) =>
    prepared.apply(send, 'Réason', { onProgress() {}, signal });
  return { prepared, sent, apply };
}

test('all transactions share one named change set, and never split a plan', async () => {
  const { prepared, sent, apply } = open(9);
  await apply();
  expect(sent.map(({ numbers }) => numbers)).toEqual([
    [0, 1, 2, 3, 4, 5, 6],
    [7, 8],
  ]);
  expect(sent[1].headers).toMatchObject({
    'change-set': sent[0].headers['change-set'],
    'change-reason': 'R%C3%A9ason',
  });
  expect(sent.map(({ headers }) => headers.prefer)).toEqual([undefined, 'wait=5']);
  expect(prepared.result).toEqual({ saved: 9, refused: [], left: 0, isComplete: true });
});

test('a refused variant holds back its plan, and the others are sent again', async () => {
  const errors = [{ pointer: '/writes/9/plan/validTo', detail: 'is before validFrom' }];
  const { prepared, sent, apply } = open(3, (numbers) =>
    numbers.includes(1) ? Response.json({ errors }, { status: 422 }) : undefined,
  );
  await apply();
  expect(sent.at(-1).numbers).toEqual([0, 2]);
  expect(prepared.result).toMatchObject({
    saved: 2,
    refused: [{ name: 'Plan 1', reason: '1-02: validTo is before validFrom.' }],
  });
});

test.each(['too-large', 'too-many-plans'])(
  '%s splits a batch, down to the plan that does not fit',
  async (type) => {
    const { prepared, apply } = open(4, (numbers) =>
      numbers.includes(2) ? Response.json({ type, detail: 'Too large.' }, { status: 413 }) : undefined,
    );
    await apply();
    expect(prepared.result).toMatchObject({ saved: 3, refused: [{ name: 'Plan 2', reason: 'Too large.' }] });
  },
);

test('after a stop or an error, the import continues with the identical request', async () => {
  const stop = new AbortController();
  const { prepared, sent, apply } = open(9, () => {
    stop.abort();
    if (sent.length === 2) throw new Error('No answer');
  });
  await apply(stop.signal);
  expect(prepared.result).toMatchObject({ saved: 7, left: 2, isComplete: false });
  await expect(apply()).rejects.toThrow('No answer');
  await apply();
  expect(sent[2]).toEqual(sent[1]);
  expect(prepared.result).toMatchObject({ saved: 9, isComplete: true });
});
