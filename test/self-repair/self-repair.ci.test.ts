import { expect, test } from 'bun:test';
import { Names } from '../../src/names.ts';
import { makeFolder } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import {
  type Document,
  findRouting,
  readDocument,
  removeDocument,
  send,
  writeDocument,
} from '../support/indices.ts';
import { writeJournal } from '../support/journal.ts';
import {
  createIndexed,
  type Indexed,
  keepWriting,
  newPlan,
  startPlanbase,
  waitMs,
} from '../support/own-planbase.ts';
import { search, until } from '../support/planbase.ts';
import { listIds, type Plan, unique } from '../support/plans.ts';

const planbase = await startPlanbase({ INDEX_SHARDS: '3' });
const index = planbase.names.plans;
const folder = makeFolder();

/** A copay that no plan has. */
const copay = 9_999;

/** Writes a wrong document, by default without an external version. */
function put({ id, routing, source }: Document, more: object = {}, version?: number): Promise<void> {
  const document = { id, routing, source: { ...source, copay, ...more } };
  return writeDocument(index, { ...document, ...(version !== undefined && { version }) });
}

const add = (like: Document, routing: string, more?: object, version?: number) =>
  put({ ...like, id: `added-${unique()}`, routing }, more, version);

async function remove({ objectId: routing }: Plan, ids: readonly string[]): Promise<void> {
  for (const id of ids) await removeDocument(index, { id, routing });
}

const nobody = () => `nobody-${unique()}`;

/** Each changes the index without Planbase. */
const changes: readonly ((indexed: Indexed) => Promise<unknown>)[] = [
  // One field, and whole documents, also with a version ahead of Redis, and with one of another plan on the same shard.
  ({ share: { id, routing } }) =>
    send('POST', `/${index}/_update/${id}?routing=${routing}`, { doc: { copay } }),
  ({ share }) => put(share),
  ({ share }) => put(share, {}, share.version + 2_000_000),
  async ({ share }) =>
    put({ ...share, routing: await findRouting(index, share.routing, true) }, { planId: nobody() }),
  // Removals of a document, of a whole plan, and of a service without its children.
  ({ plan, share }) => remove(plan, [share.id]),
  ({ plan }) => remove(plan, listIds(plan)),
  ({ plan }) => remove(plan, [plan.linkedPlanServices[0]?.objectId ?? '']),
  // Additions to a plan, also with the routing of another plan on the same shard and on another one.
  ({ share }) => add(share, share.routing),
  async ({ share }) => add(share, await findRouting(index, share.routing, true)),
  async ({ share }) => add(share, await findRouting(index, share.routing, false)),
  // Additions without a plan that exists, also with the revision as version, and with a routing that no plan can have.
  ({ share }) => add(share, nobody(), { planId: nobody() }),
  ({ share }) => add(share, nobody(), { planId: nobody(), revision: 4_711 }, 4_711),
  ({ share }) => add(share, nobody(), { planId: undefined }),
  ({ share }) => add(share, `nobody\u0007${unique()}`, { planId: undefined }),
];

test('during writes, documents that somebody else changes, removes or adds are repaired', async () => {
  const indexed = await Promise.all(changes.map(() => createIndexed(planbase)));
  const writing = keepWriting(planbase);
  for (const [i, change] of changes.entries()) await change(indexed[i] ?? expect.unreachable());
  await until('the index is repaired', waitMs, async () => {
    // The search is cheap, and an audit is not.
    expect((await search({ query: { term: { copay } } }, index)).total).toBe(0);
    expect((await planbase.audit()).findings).toEqual([]);
    return true;
  });
  await planbase.expectConsistent(await writing.stop());
});

test('during writes, removed indices are recreated with all plans and revisions', async () => {
  const before = await writeJournal(unique(), 12, 3, planbase.roles.api.url);
  await planbase.untilAtRest();
  const writing = keepWriting(planbase);
  const removed = await planbase.index();
  await send('DELETE', `/${removed},${planbase.names.history}`);
  await until('there is another index', waitMs, async () => (await planbase.index()) !== removed);
  await until(
    'the loss of the history is reported',
    waitMs,
    async () => (await planbase.pipeline()).historyLost !== undefined,
  );
  await planbase.expectConsistent([...before, ...(await writing.stop())]);
});

test('a backup restores plans and their history into an empty store, and into no other', async () => {
  const { plan, share } = await createIndexed(planbase);
  expect(await planbase.run('backup', folder)).toMatchObject({ code: 0 });
  const copy = new Names(`${planbase.names.scope}-copy`);
  const restore = () => runCommand(['restore', folder], { ...planbase.settings, NAME_PREFIX: copy.scope });
  expect(await restore()).toMatchObject({ code: 0 });
  try {
    expect(await planbase.redis.store.redis.zscore(copy.key('plans'), plan.objectId)).not.toBeNull();
    const revision = await readDocument(copy.history, `${share.version}`, plan.objectId);
    expect(revision?.source).toMatchObject({ plan: plan.objectId, operation: 'create' });
    expect(await restore()).toMatchObject({ code: 1, errors: expect.stringContaining('already has data') });
  } finally {
    await send('DELETE', `/${copy.history}`);
  }
});

// The last test, because the history then has revisions that nobody wrote.
test('revisions that only the history has are listed as lost, and written again', async () => {
  const { plan, share } = await createIndexed(planbase);
  await planbase.untilAtRest();
  const { history } = planbase.names;
  const { source } = (await readDocument(history, `${share.version}`, plan.objectId)) ?? expect.unreachable();
  const lost = [{ ...plan, planType: 'lost' }, newPlan()];
  for (const [i, each] of lost.entries()) {
    const revision = share.version + 1 + i;
    const links = { previous: revision - 1, base: each.objectId === plan.objectId ? share.version : 0 };
    const written = { ...source, ...links, plan: each.objectId, revision, body: JSON.stringify(each) };
    await writeDocument(history, { id: `${revision}`, routing: each.objectId, source: written });
  }
  const { code, lines } = await planbase.run('recover');
  expect([code, lines.join('\n')]).toEqual([1, expect.stringContaining('Lost plans: 2.')]);
  expect(await planbase.run('recover', '--write')).toMatchObject({ code: 0 });
  // Another process has written them, so the cache may be a moment behind.
  const read = ({ objectId }: Plan) =>
    planbase.request('GET', `/v1/plans/${objectId}`, undefined, { 'cache-control': 'no-cache' });
  for (const each of lost) expect(await (await read(each)).json()).toEqual(each);
});
