/** The history, `recover`, `backup`, and the checks of the index, for a plan whose key is qualified. */
import { expect, spyOn, test } from 'bun:test';
import { bulk } from '../../src/es/bulk.ts';
import { planDocuments } from '../../src/es/documents.ts';
import { ensureHidden } from '../../src/es/generation.ts';
import { deleteRevisions } from '../../src/es/history-erasure.ts';
import { findFormerHolders } from '../../src/es/history-holders.ts';
import { getDocument, refreshHistory } from '../../src/es/history-index.ts';
import { readSummaries } from '../../src/es/history-links.ts';
import { findDocuments, refresh } from '../../src/es/refresh.ts';
import { findExternalDocuments } from '../../src/es/sequence-numbers.ts';
import { qualify } from '../../src/keys.ts';
import { readCompleteBounds, surveyHistory } from '../../src/maintenance/losses/survey.ts';
import { readPlan } from '../../src/store/reads.ts';
import { callerOf } from '../store/own-store.ts';
import { makeFolder } from '../support/at-end.ts';
import { saying } from '../support/command-in-process.ts';
import { planNamed, startEngines } from '../support/own-engines.ts';
import { listIds } from '../support/plans.ts';
import { takeSnapshot } from '../support/redis.ts';
import { readPlans } from '../support/store.ts';

const first = planNamed('gold');
const twin = { ...first, _org: 'twin.example' };
const key = qualify('gold', twin._org);

async function startWithTwins() {
  const engines = await startEngines();
  const [, revision] = await engines.putAll([first, twin]);
  await engines.storeHistory();
  return {
    ...engines,
    revision,
    /** Redis loses this write, and the history keeps it. */
    async lose(plan) {
      const comeBack = await takeSnapshot(engines.redis);
      await engines.put(plan);
      await engines.storeHistory();
      await comeBack();
    },
    async recover(...options) {
      await engines.storeHistory();
      return engines.run('recover', ...options);
    },
  };
}

test('the history finds a revision by its ID, and knows that the ID is shared', async () => {
  const { search, names, revision } = await startWithTwins();
  for (const plan of ['gold', key])
    expect(await getDocument(search, { plan, org: twin._org }, `${revision}`)).toMatchObject({ plan: key });
  for (const isOwn of [false, true])
    expect(
      await getDocument(search, { plan: 'gold', org: first._org, isOwn }, `${revision}`),
    ).toBeUndefined();
  expect((await search.get({ index: names.history, id: `${revision}`, routing: 'gold' }))._routing).toBe(
    'gold',
  );
  await refreshHistory(search);
  const bounds = { limit: 10, timeoutMs: 60_000, signal: new AbortController().signal };
  expect(await findFormerHolders(search, { ids: ['gold'], org: undefined, from: '0' }, bounds)).toEqual({
    orgs: [twin._org, first._org],
    isShared: true,
  });
});

// The history has one shard unless an operator splits it, so a wrong routing would go unnoticed.
test('a revision is read and erased with the routing by which it was stored', async () => {
  const { search, revision } = await startWithTwins();
  const [reading, erasing] = [spyOn(search, 'get'), spyOn(search, 'bulk')];
  await getDocument(search, { plan: key, org: undefined }, `${revision}`);
  await deleteRevisions(search, [{ plan: key, revision }]);
  expect(reading.mock.calls[0][0].routing).toBe('gold');
  expect(erasing.mock.calls[0][0].operations).toMatchObject([{ delete: { routing: 'gold' } }]);
});

test('recover finds each lost write that another has followed, and advises a command with the ID', async () => {
  const { lose, put, recover } = await startWithTwins();
  await lose({ ...twin, planType: 'lost' });
  await lose({ ...twin, planName: 'Lost' });
  await put({ ...twin, issuer: 'Later' });
  expect(await recover()).toEqual(saying(1, 'recover --plan gold --org twin.example --write'));
  expect(await recover('--accept')).toEqual(saying(0, 'Accepted losses: 2'));
});

test('the search for lost writes goes by IDs, because a plan may have had two keys', async () => {
  const engines = await startWithTwins();
  await engines.store.redis.del(engines.names.key(`plan:${key}`));
  const { signal } = new AbortController();
  const survey = await surveyHistory(engines, await readCompleteBounds(engines, signal), signal);
  expect(survey.suspects).toEqual(['gold']);
  expect((await readSummaries(engines.search, [key])).map(({ plan }) => plan).sort()).toEqual(['gold', key]);
});

test('recover names a plan that is missing from Redis, although no write was skipped', async () => {
  const { store, names, recover } = await startWithTwins();
  await store.redis.del(names.key(`plan:${key}`));
  expect(await recover()).toEqual(saying(1, 'gold  twin.example  '));
});

test('recover gives both plans their former keys if Redis has lost both', async () => {
  const { redis, store, putAll, storeHistory, run } = await startEngines();
  const comeBack = await takeSnapshot(redis);
  await putAll([first, twin]);
  await storeHistory();
  await comeBack();
  for (const { _org } of [twin, first]) {
    await putAll([planNamed(`later-${_org}`)]);
    await storeHistory();
    expect(await run('recover', '--plan', 'gold', '--org', _org, '--write')).toEqual(saying(0, 'written as'));
  }
  const readKey = async ({ _org }) => (await readPlan(store, callerOf(_org), 'gold')).key;
  expect([await readKey(first), await readKey(twin)]).toEqual(['gold', key]);
});

test('a backup does not replace a folder with a write of it that both engines have lost', async () => {
  const { redis, store, names, put, run } = await startWithTwins();
  const folder = makeFolder();
  const comeBack = await takeSnapshot(redis);
  const lost = await put({ ...twin, planType: 'lost' });
  expect((await run('backup', folder)).code).toBe(0);
  await comeBack();
  await store.redis.del(names.key('lease:backup'));
  const refused = await run('backup', folder);
  expect(refused).toEqual(saying(1, `such as revision ${lost} of gold (twin.example).`));
  expect(refused.said).not.toContain(key);
});

test('a repair and anti-entropy attribute each document to its own plan, although both have the same planId', async () => {
  const { search, store, names, storeId } = await startWithTwins();
  const index = names.plans;
  await ensureHidden(search, { index, store: storeId, shards: 1 });
  const steps = (await readPlans(store, ['gold', key])).flatMap((snapshot) =>
    planDocuments(snapshot).map(({ id, source }) => {
      const place = { index, id, routing: snapshot.plan };
      return { action: 'index', ...place, version: snapshot.revision, source: JSON.stringify(source) };
    }),
  );
  const changed = { ...steps.at(-1), version: `${Number(steps.at(-1).version) + 1}` };
  await bulk({ search }, [...steps, changed]);
  await refresh(search, index);

  const findIds = async (plans) =>
    [...(await findDocuments(search, index, plans)).values()].map((found) =>
      found.map(({ id }) => id).sort(),
    );
  const expected = [
    listIds(first),
    listIds(twin)
      .map((id) => qualify(id, twin._org))
      .sort(),
  ];
  expect(await findIds(['gold', key])).toEqual(expected);
  const searching = spyOn(search, 'search');
  expect(await findIds(['gold'])).toEqual([expected[0]]);
  // The other plan's documents are not even fetched, because many such plans would fill the answer.
  expect((await searching.mock.results[0].value).hits.hits).toHaveLength(expected[0].length);
  expect(
    await findExternalDocuments(search, index, { shard: 0, after: -1, upTo: steps.length }),
  ).toMatchObject([{ id: changed.id, routing: key, plan: key }]);
});
