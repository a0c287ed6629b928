/** What one batch of a consumer leaves in the indices, before anything could repair them. */
import { expect, test } from 'bun:test';
import { findExternalWrites } from '../../src/maintenance/drift/external-writes.ts';
import { listDeadLetters } from '../../src/store/dead-letters.ts';
import { failRequests, failSteps, stepFailures } from '../support/elasticsearch-proxy.ts';
import { readDocument, writeDocument } from '../support/indices.ts';
import { openConsumer } from '../support/own-consumer.ts';
import { planNamed, startEngines } from '../support/own-engines.ts';
import { readDocuments } from '../support/planbase.ts';
import { listIds, unique } from '../support/plans.ts';
import { pendingRevisions, readStream } from '../support/store.ts';

const engines = await startEngines();
const { names, store, during, put, putAll, remove, storeHistory, readHistory } = engines;
// With one shard, a document has the same place whichever plan it belongs to.
const { index, claimUntil, readState } = await openConsumer(engines, 1);

const newPlans = (count: number) => Array.from({ length: count }, () => planNamed(unique()));
const toId = ({ objectId }) => objectId;
const readIndexed = (plan) => readDocuments(plan.objectId, names.plans);

test('a child stays in the plan that took it, although the one that gave it up is indexed later', async () => {
  const [giver, heir] = newPlans(2);
  await put(giver);
  await index(giver.objectId);
  const emptied = { ...giver, linkedPlanServices: [] };
  const grown = { ...heir, linkedPlanServices: giver.linkedPlanServices };
  await putAll([emptied, grown, { ...emptied, planType: 'edited again' }]);
  await index(heir.objectId);
  await index(giver.objectId);
  expect([await readIndexed(emptied), await readIndexed(grown)]).toEqual([listIds(emptied), listIds(grown)]);
});

test('a batch removes the documents of a deleted plan and of a removed child, and no others', async () => {
  const [kept, deleted, shrunk] = newPlans(3);
  await putAll([kept, deleted, shrunk]);
  await index(...[kept, deleted, shrunk].map(toId));
  const smaller = { ...shrunk, linkedPlanServices: shrunk.linkedPlanServices.slice(1) };
  await putAll([{ ...kept, planType: 'edited' }, smaller]);
  await remove(deleted.objectId);
  await index(...[kept, deleted, shrunk].map(toId));
  const indexed = await Promise.all([kept, deleted, shrunk].map(readIndexed));
  expect(indexed).toEqual([listIds(kept), [], listIds(smaller)]);
});

test('a plan does not count as searchable if the index has kept a higher version of one document', async () => {
  const plans = newPlans(3);
  const [, middle] = plans;
  await putAll(plans);
  await index(...plans.map(toId));
  const readShare = () => readDocument(names.plans, middle.planCostShares.objectId, middle.objectId);
  const share = await readShare();
  const edited = plans.map((plan) => ({ ...plan, planCostShares: { ...plan.planCostShares, copay: 77 } }));
  const revisions = await putAll(edited);
  // As after Redis was restored from an older state.
  await writeDocument(names.plans, { ...share, version: revisions[2] + 1 });
  await index(...plans.map(toId));
  expect(await Promise.all(plans.map(toId).map(readState))).toEqual(['searchable', 'pending', 'searchable']);
  await index(middle.objectId);
  expect([await readState(middle.objectId), (await readShare()).source.copay]).toEqual(['searchable', 77]);
});

test("a document that somebody else has changed is repaired, and other plans' documents stay", async () => {
  const plans = newPlans(3);
  const [, middle] = plans;
  await putAll(plans);
  await index(...plans.map(toId));
  const readShare = () => readDocument(names.plans, middle.planCostShares.objectId, middle.objectId);
  const { source, id, routing } = await readShare();
  await writeDocument(names.plans, { id, routing, source: { ...source, copay: 77 } });
  const live = await store.redis.hget(names.state, 'live');
  const found = await findExternalWrites(engines, live, new AbortController().signal);
  expect([...found.plans]).toEqual([middle.objectId]);
  // The first repair only commits the plan above the version of that document.
  await claimUntil('the plan is repaired', async () => (await readState(middle.objectId)) === 'searchable');
  expect((await readShare()).source.copay).toBe(middle.planCostShares.copay);
  expect(await Promise.all(plans.map(readIndexed))).toEqual(plans.map(listIds));
});

/** Writes three revisions, which are the only ones that the history lacks. */
async function writeRevisions() {
  await storeHistory();
  const revisions = await putAll(newPlans(3));
  const listStored = async () =>
    (await readHistory()).map(({ revision }) => revision).filter((revision) => revisions.includes(revision));
  return { revisions, listStored, isMiddle: ({ id }) => id === `${revisions[1]}` };
}

test('only the revision that the history could not take stays pending, and is stored later', async () => {
  const { revisions, listStored, isMiddle } = await writeRevisions();
  await expect(during(failSteps(isMiddle), storeHistory)).rejects.toThrow('primary shard is not active');
  expect(await pendingRevisions(store)).toEqual([`${revisions[1]}`]);
  await storeHistory();
  expect([await pendingRevisions(store), await listStored()]).toEqual([[], revisions]);
});

test('all revisions stay pending if their request fails', async () => {
  const { revisions } = await writeRevisions();
  await expect(during(failRequests(/_bulk$/), storeHistory)).rejects.toThrow();
  expect(await pendingRevisions(store)).toEqual(revisions.map(String));
});

test('only the revision that the history rejects gets a dead letter, and the stream keeps it', async () => {
  const { revisions, listStored, isMiddle } = await writeRevisions();
  await during(failSteps(isMiddle, stepFailures.badContent), storeHistory);
  expect(await listStored()).toEqual([revisions[0], revisions[2]]);
  expect(await listDeadLetters(store, 'history', '0', 10)).toMatchObject([{ revision: `${revisions[1]}` }]);
  await engines.trimStream();
  expect((await readStream(store))[0].revision).toBe(revisions[1]);
});
