/** What the people of an organization do. */
import { put, remove } from '../support/transactions.ts';
import { importJson } from './imports.ts';
import type { Org } from './org.ts';
import { editPlan, makeOwnPlan, ownNames } from './plans.ts';

const actionsPerRound = 4;

export async function act(org: Org) {
  if (org.changeSets.length === 0) await org.scenario.importFirst(org);
  if (org.interrupted.has('json')) await importJson(org);
  for (let count = 0; count < actionsPerRound; count++) {
    await org.random.pick(org.scenario.actions)(org);
    await org.scenario.afterAction?.(org);
  }
}

/** An interrupted import would leave its saved position behind. */
export async function finishImports(org: Org) {
  if (org.interrupted.has('json')) await importJson(org);
  await org.scenario.finishImport?.(org);
}

/** Edits, creates, and deletes plans, without reading the history. */
export async function writeSome(org: Org) {
  await edit(org);
  await transact(org);
}

const listIds = ({ state }: Org) => [...state.keys()].sort();

/** Edits a plan once or twice in one change set. */
export async function edit(org: Org) {
  const id = org.random.pick(listIds(org));
  if (id === undefined) return;
  const changeSet = `edit-${org.changeSets.length}`;
  org.log.push('edit');
  for (let left = org.random.pick([1, 1, 2]); left > 0; left--) {
    const plan = editPlan(org.state.get(id).plan, org.random);
    await org.mustSend('PUT', `/v1/plans/${id}`, plan, { 'if-match': '*', 'change-set': changeSet });
    await org.record(changeSet);
  }
}

/** Creates, edits or deletes two plans together. */
export async function transact(org: Org) {
  const { random, state } = org;
  const creations = ownNames
    .map((name) => put(makeOwnPlan(org.name, name, random)))
    .filter(({ objectId }) => !state.has(objectId));
  const changes = listIds(org).map((objectId) => {
    const { plan, revision } = state.get(objectId);
    return random.oneIn(2) ? remove({ objectId, revision }) : put(editPlan(plan, random), revision);
  });
  const writes = random.shuffle([...creations, ...changes]).slice(0, 2);
  const changeSet = `transaction-${org.changeSets.length}`;
  org.log.push('transaction');
  await org.mustSend(
    'POST',
    '/v1/transactions',
    { updatesBenchmark: true, writes },
    { 'change-set': changeSet },
  );
  for (const { id, after } of (await org.record(changeSet)).writes) if (!after) org.required.delete(id);
}
