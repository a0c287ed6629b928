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

test.each(allBut('update'))(
  'the method %s honors idempotencyKey, reason, and the request options',
  async (name) => {
    const { planbase, requests } = open([lost], { headers: { Prefer: 'wait=1' } });
    const options = { idempotencyKey: 'mine', reason: 'Fix', retries: 0, headers: { prefer: 'wait=5' } };
    await failure(writes[name](planbase.change({ reason: 'Other' }), options));
    expect(await failure(writes[name](planbase, { signal: AbortSignal.abort('stopped') }))).toBe('stopped');
    expect(requests.map(({ headers }) => headers.toJSON())).toMatchObject([
      { 'idempotency-key': 'mine', 'change-reason': 'Fix', prefer: 'wait=5' },
    ]);
  },
);

test('update() refuses an idempotency key, and sends a given revision as If-Match', async () => {
  const { planbase, sent } = open([stored(2), problem(412, 'precondition-failed')]);
  await expect(writes.update(planbase, { idempotencyKey: 'mine' })).rejects.toThrow('no option');
  expect((await failure(writes.update(planbase, { revision: 1 }))).code).toBe('precondition-failed');
  expect(sent('if-match')).toEqual([null, '"1"']);
});

test('the idempotency key of change() goes only to its first write, and to repeats of that write', async () => {
  const { planbase, sent } = open(Array.from({ length: 6 }, () => stored(1)));
  const job = planbase.change({ idempotencyKey: 'job' });
  await job.transact([], { isDryRun: true });
  await job.plans.create({ objectId: 'a' }, { idempotencyKey: 'own' });
  await Promise.all(['b', 'c'].map((objectId) => job.plans.create({ objectId })));
  await job.with({ retries: 0 }).plans.create({ objectId: 'b' });
  await job.with({ idempotencyKey: 'other' }).plans.create({ objectId: 'd' });
  expect(sent('idempotency-key')).toEqual([
    null,
    'own',
    'job',
    expect.stringMatching(/^\w{32}$/),
    'job',
    'other',
  ]);
});

test('a repeated write keeps its idempotency key if properties are reordered, but not if lists are', async () => {
  const { planbase, sent } = open([stored(1), stored(1), stored(1)]);
  const { plans } = planbase.change({ idempotencyKey: 'job' });
  await plans.create({ objectId: 'a', benefits: [{ name: 'X-ray', code: 'x-ray' }, { name: 'Lab' }] });
  await plans.create({ benefits: [{ code: 'x-ray', name: 'X-ray' }, { name: 'Lab' }], objectId: 'a' });
  await plans.create({ objectId: 'a', benefits: [{ name: 'Lab' }, { name: 'X-ray', code: 'x-ray' }] });
  expect(sent('idempotency-key')).toEqual(['job', 'job', expect.stringMatching(/^\w{32}$/)]);
});

test.each([
  ['the API has refused', problem(422, 'invalid-body')],
  ['has lost its response', lost],
  ['a proxy has refused', new Response('', { status: 403 })],
])('the idempotency key of change() passes to the next write after one that %s', async (_, answer) => {
  const { planbase, sent } = open([answer, stored(1), stored(2)], { retries: 0 });
  const { plans } = planbase.change({ idempotencyKey: 'job' });
  await failure(plans.create({ objectId: 'a' }));
  for (const objectId of ['b', 'c']) await plans.create({ objectId });
  expect(sent('idempotency-key').map((key) => key === 'job')).toEqual([true, true, false]);
});

test('the idempotency key of change() goes to the first edit of each plan, as the API scopes keys by plan', async () => {
  const { planbase, sent } = open([stored(2), stored(3), stored(4)]);
  const { plans } = planbase.change({ idempotencyKey: 'job' });
  for (const objectId of ['a', 'b']) await plans.patch(objectId, {}, { revision: 1 });
  await plans.delete('a', { revision: 2 });
  expect(sent('idempotency-key').map((key) => key === 'job')).toEqual([true, true, false]);
});

test.each([null, undefined])(
  'change() with the idempotency key %p generates a key for its write',
  async (idempotencyKey) => {
    const { planbase, sent } = open([stored(1)]);
    await writes.change(planbase, { idempotencyKey });
    expect(sent('idempotency-key')[0]).toHaveLength(32);
  },
);

test("a record's reason stays out of the history if only its revision is passed", async () => {
  const { planbase, sent } = open([stored(2), stored(3)]);
  const { plans } = planbase.change({ reason: 'Filing' });
  const row = { revision: 1, reason: 'Private' };
  await plans.patch('a', {}, row);
  await plans.patch('a', {}, { revision: row.revision });
  expect(sent('change-reason')).toEqual(['Private', 'Filing']);
});

test('with() honors a URL, a token, and an Idempotency-Key header', async () => {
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
