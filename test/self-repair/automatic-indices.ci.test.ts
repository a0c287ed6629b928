import { expect, test } from 'bun:test';
import { readDocument, send, writeDocument } from '../support/indices.ts';
import { createIndexed, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';

const planbase = await startPlanbase();

test('the first start creates indices, alias and queues without a warning', async () => {
  const readRepairs = () =>
    Object.values(planbase.roles).flatMap((role) => role.log().filter(({ msg }) => msg.endsWith('repaired')));
  await until('the new queues are in the log', waitMs, async () => readRepairs().length > 0);
  expect(readRepairs().filter(({ level }) => level !== 'info')).toEqual([]);
});

test('no write creates an index, and the documents of one that was created so are moved to the history', async () => {
  const { names, roles } = planbase;
  const { plan } = await createIndexed(planbase);
  const path = `/v1/plans/${plan.objectId}/revisions`;
  await planbase.untilAtRest();
  const [{ revision } = { revision: 0 }] = await readItems(path);
  const kept = await readDocument(names.history, `${revision}`, plan.objectId);
  if (kept === undefined) throw new Error('the history lacks the revision');
  await Promise.all([roles['search-consumer'].stop(), roles['history-consumer'].stop()]);
  await send('DELETE', `/${names.history}`);
  await expect(writeDocument(names.history, kept)).rejects.toThrow('index_not_found_exception');

  // Without the template, Elasticsearch creates the index. The stream never had the older revision.
  await send('DELETE', `/_index_template/${names.scope}`);
  const { id, routing, source } = kept;
  await writeDocument(names.history, { id, routing, source });
  const older = { ...source, revision: revision - 1 };
  await writeDocument(names.history, { id: `${revision - 1}`, routing, source: older });
  expect((await planbase.audit()).findings).toContainEqual(
    expect.objectContaining({ kind: 'missing-revision', plan: plan.objectId }),
  );
  await Promise.all([planbase.replace('search-consumer'), planbase.replace('history-consumer')]);
  await until('the history has both revisions', waitMs, async () => (await readItems(path)).length === 2);
  await planbase.expectConsistent();

  expect(await planbase.pipeline()).toHaveProperty('historyLost');
  expect(await planbase.run('audit', '--repair', '--history')).toMatchObject({ code: 0 });
  expect(await planbase.pipeline()).not.toHaveProperty('historyLost');
});

async function readItems(path: string): Promise<readonly { readonly revision: number }[]> {
  const response = await planbase.request('GET', path);
  // `RevisionPage` in the contract; 503 while there is no index.
  const { items = [] } = (await response.json()) as { items?: { revision: number }[] };
  return items;
}
