/** Self-repair deletes indices. It must never take the only copy of a revision, or what another store owns. */
import { expect, test } from 'bun:test';
import { listIndices } from '../../src/es/indices.ts';
import { runAntiEntropy } from '../../src/maintenance/drift/anti-entropy.ts';
import { reconcileIndices } from '../../src/maintenance/drift/index-reconciler.ts';
import { reconcileHistory } from '../../src/maintenance/drift/reconcile-history.ts';
import { ForeignStoreError, StoreIdentity } from '../../src/maintenance/identity/store-identity.ts';
import { identifyStore, readStoreId } from '../../src/store/identity.ts';
import { readKnown } from '../../src/store/indexing/index-loss.ts';
import { readPipeline } from '../../src/store/indexing/pipeline.ts';
import { changeAnswers, failRequests } from '../support/elasticsearch-proxy.ts';
import { deleteIndices, readDocument, removeDocument, send, writeDocument } from '../support/indices.ts';
import { openConsumer } from '../support/own-consumer.ts';
import { planNamed, startEngines } from '../support/own-engines.ts';
import { readDocuments } from '../support/planbase.ts';
import { listIds } from '../support/plans.ts';
import { until } from '../support/until.ts';

const plans = ['a', 'b', 'c'].map((id) => planNamed(id));

async function repairHistory(engines): Promise<void> {
  const { store, search, storeId } = engines;
  while (await reconcileHistory(engines, await readKnown(store), storeId, await listIndices(search)));
}

test('a deleted history gets the revisions that the stream still has', async () => {
  const engines = await startEngines();
  await engines.putAll(plans);
  await engines.storeHistory();
  const history = await engines.readHistory();
  await deleteIndices(engines.names.history);
  await repairHistory(engines);
  await engines.storeHistory();
  expect(await engines.readHistory()).toEqual(history);
});

test('a history without its mapping is replaced only when all of its revisions are copied', async () => {
  const engines = await startEngines();
  const { names, during } = engines;
  await deleteIndices(names.history);
  // It is hidden, so that other tests' searches of all indices do not read it.
  await send('PUT', `/${names.history}`, { settings: { hidden: true } });
  const history = [1, 2, 3].map((revision) => ({ plan: 'p', revision }));
  for (const source of history)
    await writeDocument(names.history, { id: `${source.revision}`, routing: 'p', source });

  const failOne = changeAnswers(/_reindex$/, (answer) => {
    answer.failures = [{ id: '2', cause: { reason: 'no shard' } }];
  });
  await expect(during(failOne, () => repairHistory(engines))).rejects.toThrow('no shard');
  expect(await engines.readHistory()).toEqual(history);
  // Now the way back from the temporary index fails.
  let copies = 0;
  const failSecond = async (body, forward, line) =>
    line.endsWith('_reindex') && ++copies === 2 ? failRequests(/^/)(body, forward, line) : undefined;
  await expect(during(failSecond, () => repairHistory(engines))).rejects.toThrow('not now');
  await repairHistory(engines);
  expect(await engines.readHistory()).toEqual(history);
});

test('a document or a whole index that somebody has deleted is noticed, and comes back', async () => {
  const engines = await startEngines();
  const { names, store } = engines;
  const { deps, index, claimUntil, readState } = await openConsumer(engines);
  const readStates = () => Promise.all(['a', 'b', 'c'].map(readState));
  const expectRepaired = async () => {
    await claimUntil('all plans are back', async () =>
      (await readStates()).every((each) => each === 'searchable'),
    );
    for (const plan of plans) expect(await readDocuments(plan.objectId, names.plans)).toEqual(listIds(plan));
  };
  await engines.putAll(plans);
  await index('a', 'b', 'c');

  await removeDocument(names.plans, await readDocument(names.plans, plans[1].planCostShares.objectId, 'b'));
  const stopping = new AbortController();
  const checking = runAntiEntropy({ ...deps, name: 'test', antiEntropyMs: 100 }, stopping.signal);
  await until('a check has ended', 0, async () => (await readPipeline(store)).drift !== undefined).finally(
    () => stopping.abort(),
  );
  await checking;
  expect(await readStates()).toEqual(['searchable', 'pending', 'searchable']);
  await expectRepaired();

  await deleteIndices(`${names.plans}-*`);
  await reconcileIndices(deps);
  expect(await readStates()).toEqual(['pending', 'pending', 'pending']);
  await expectRepaired();
});

test('an empty Redis, or that of another store, takes over no index and deletes none', async () => {
  const engines = await startEngines();
  const { names, store, search } = engines;
  const { deps, index } = await openConsumer(engines);
  await engines.put(plans[0]);
  await index('a');
  await store.redis.flushall();
  await expect(new StoreIdentity(store, search).check(true)).rejects.toThrow(ForeignStoreError);
  await reconcileIndices(deps);
  expect(await readStoreId(store)).toBeUndefined();
  await identifyStore(store, 'another');
  await expect(new StoreIdentity(store, search).check(true)).rejects.toThrow(ForeignStoreError);
  await expect(reconcileIndices(deps)).rejects.toThrow(ForeignStoreError);
  expect(await readDocuments('a', names.plans)).toEqual(listIds(plans[0]));
});
