import { expect } from 'bun:test';
import { join } from 'node:path';
import { toId } from '../../src/keys.ts';
import { commit } from '../../src/store/commit.ts';
import { makeFolder } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import { admin } from '../support/pipeline.ts';
import { call, until } from '../support/planbase.ts';
import type { Change, RecordedStore } from './store.ts';

/** Calls an API process of the store as an administrator. */
export const request = (base: string, method: string, path: string, body?: unknown, headers = {}) =>
  call(method, path, { base, headers: { ...admin, ...headers }, ...(body !== undefined && { body }) });

const backups = makeFolder();

/** Calls a route of a change's plan. Several organizations can have its ID, so this names the organization. */
export function requestPlan(
  base: string,
  method: string,
  { plan, org }: Change,
  { rest = '', body = undefined, headers = {} } = {},
) {
  const path = `/v1/plans/${encodeURIComponent(toId(plan))}${rest}`;
  return request(base, method, path, body, { organization: org, ...headers });
}

/** Returns the newest change of each plan. */
export function latest({ changes }: RecordedStore): readonly Change[] {
  return [...new Map(changes.map((change) => [change.plan, change])).values()];
}

/** Checks the bytes and the entity tag of every plan. */
export async function expectPlans(store: RecordedStore, base: string): Promise<void> {
  for (const change of latest(store)) {
    const response = await requestPlan(base, 'GET', change);
    const [text, etag] = [await response.text(), response.headers.get('etag')];
    if (change.body === '') expect([change.plan, response.status]).toEqual([change.plan, 404]);
    else expect([text, etag]).toEqual([change.body, `"${change.revision}"`]);
  }
}

/** Checks that a client that has followed the feed up to this change gets all later ones. */
export async function expectFeed({ changes }: RecordedStore, base: string, after: Change): Promise<void> {
  const response = await request(base, 'GET', `/v1/changes?since=${after.revision}`);
  const { items } = (await response.json()) as { items: { revision: number; plan: unknown }[] };
  const later = changes.slice(changes.indexOf(after) + 1);
  expect(items.map(({ revision, plan }) => [`${revision}`, plan])).toEqual(
    later.map(({ revision, body }) => [revision, body === '' ? null : JSON.parse(body)]),
  );
}

/** Several stores rebuild their indices at once, beside other suites. */
const rebuildMs = 300_000;

/** Waits until the index and the history have every change, and no rebuild is running. A failure names what is left. */
export async function untilComplete({ names, redis: { store } }: RecordedStore): Promise<void> {
  await until('nothing is pending', rebuildMs, async () => {
    if (await store.redis.hexists(names.state, 'rebuild')) throw new Error('the rebuild is still running');
    const lists = ['pending', 'pending:history', 'failed', 'failed:history'];
    const transaction = store.redis.multi(lists.map((list) => ['exists', names.key(list)]));
    const answers = await transaction.exec();
    const left = lists.filter((_, index) => answers[index][1] !== 0);
    if (left.length > 0) throw new Error(`there are still entries in ${left.join(', ')}`);
    return true;
  });
}

/** Checks the list of revisions of each plan, and the bytes of each revision. */
export async function expectHistory(store: RecordedStore, base: string): Promise<void> {
  for (const last of latest(store)) {
    const own = store.changes.filter(({ plan }) => plan === last.plan);
    const response = await requestPlan(base, 'GET', last, { rest: '/revisions?limit=100' });
    const { items } = (await response.json()) as { items: { revision: number }[] };
    expect(items.map(({ revision }) => `${revision}`)).toEqual(
      own.map(({ revision }) => revision).toReversed(),
    );
    for (const { revision, operation, actor, statedByClient, org, at, body } of own) {
      const found = await (await requestPlan(base, 'GET', last, { rest: `/revisions/${revision}` })).text();
      // It is sent only on request: see `change-sets.ts`.
      const { changeSet: _, ...stated } = statedByClient ?? {};
      const head = {
        revision: Number(revision),
        operation,
        at: new Date(Number(at)).toISOString(),
        actor,
        statedByClient: Object.keys(stated).length > 0 ? stated : undefined,
        _org: org,
      };
      expect(found).toBe(`${JSON.stringify(head).slice(0, -1)},"plan":${body || 'null'}}`);
    }
  }
}

export async function expectNoDifferences({ settings }: RecordedStore): Promise<void> {
  const { lines } = await runCommand(['audit', '--history'], settings);
  expect(lines.at(-1)).toBe('No differences.');
}

/** Checks that a backup knows all that the release has left in the store, and a restore all that is in the backup. */
export async function expectRestorableBackup({ settings, names }: RecordedStore): Promise<void> {
  const folder = join(backups, names.scope);
  expect(await runCommand(['backup', folder], settings)).toMatchObject({ code: 0 });
  expect(await runCommand(['restore', folder, '--check'], settings)).toMatchObject({ code: 0 });
}

/** Repeats a create with the idempotency key that it had when the store was recorded. */
export async function expectReplay({ changes, redis, issuer }: RecordedStore, plan: string, key: string) {
  const first = changes.findLast((change) => change.plan === plan && change.operation === 'create');
  if (first === undefined) throw new Error(`${plan} was never created`);
  const { org, actor, body, revision } = first;
  const hash = (text: string) => new Bun.CryptoHasher('sha256').update(text).digest('hex');
  const outcome = await commit(redis.store, {
    operation: 'create',
    plan,
    org,
    body,
    actor,
    objects: [plan],
    trace: '',
    caller: { org, all: false },
    idempotency: {
      key: hash(JSON.stringify([issuer, actor, org, key])),
      fingerprint: hash(body),
      owner: org,
    },
  });
  expect(outcome).toMatchObject({ outcome: 'committed', replayed: true, revision });
}
