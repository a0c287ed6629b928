import { expect, test } from 'bun:test';
import { failure, lost, open, problem, stored } from './network.fixture.ts';

const writes = {
  create: ({ plans }, options) => plans.create({}, options),
  patch: ({ plans }, options) => plans.patch('a', {}, { revision: 1, ...options }),
  delete: ({ plans }, options) => plans.delete('a', { revision: 1, ...options }),
  update: ({ plans }, options) => plans.update('a', () => {}, options),
  transact: (client, options) => client.transact([], options),
  http: ({ http }, options) => http.POST('/v1/plans', { body: {}, ...options }),
  with: (client, options) => client.with(options).send('POST', '/v1/plans', {}),
  change: (client, options) => client.change(options).plans.create({}),
};
const allBut = (other) => Object.keys(writes).filter((name) => name !== other);

test.each(allBut('transact'))(
  '%s refuses the options of transact, and ignores unknown ones',
  async (name) => {
    const { planbase, requests } = open(Array.from({ length: 4 }, () => stored(1)));
    for (const option of ['isDryRun', 'updatesBenchmark'])
      await expect(writes[name](planbase, { [option]: true })).rejects.toThrow(`no option ${option}`);
    await writes[name](planbase, { isDryRun: false, color: 'red' });
    expect(requests.filter(({ method }) => method !== 'GET')).toHaveLength(1);
  },
);

test.each(allBut('update'))('%s honors a key, a reason, and settings', async (name) => {
  const { planbase, requests } = open([lost], { headers: { Prefer: 'wait=1' } });
  const options = { idempotencyKey: 'mine', reason: 'Fix', retries: 0, headers: { prefer: 'wait=5' } };
  await failure(writes[name](planbase.change({ reason: 'Other' }), options));
  expect(await failure(writes[name](planbase, { signal: AbortSignal.abort('stopped') }))).toBe('stopped');
  expect(requests.map(({ headers }) => headers.toJSON())).toMatchObject([
    { 'idempotency-key': 'mine', 'change-reason': 'Fix', prefer: 'wait=5' },
  ]);
});

test('update refuses a key, and keeps to a revision', async () => {
  const { planbase, sent } = open([stored(2), problem(412, 'precondition-failed')]);
  await expect(writes.update(planbase, { idempotencyKey: 'mine' })).rejects.toThrow('no option');
  expect((await failure(writes.update(planbase, { revision: 1 }))).code).toBe('precondition-failed');
  expect(sent('if-match')).toEqual([null, '"1"']);
});

test('with honors a URL, a token, and a key among the headers', async () => {
  const { planbase, requests } = open([stored(1)], { auth: 'first' });
  await writes.with(planbase, {
    url: 'http://other.invalid',
    auth: 'second',
    headers: { 'Idempotency-Key': 'mine' },
  });
  expect(requests[0].url).toBe('http://other.invalid/v1/plans');
  expect(requests[0].headers.toJSON()).toMatchObject({
    authorization: 'Bearer second',
    'idempotency-key': 'mine',
  });
});
