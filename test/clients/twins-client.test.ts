/** The typed client and the example programs, for an operator who sees two organizations' plans with one ID. */
import { Database } from 'bun:sqlite';
import { expect, test } from 'bun:test';
import { join, resolve } from 'node:path';
import { Follower } from '../../docs/follower.ts';
import { connect, follow } from '../../packages/planbase-client/index.ts';
import { undo } from '../../packages/planbase-client/undo.ts';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { api, until } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { newCustomer } from './customer.ts';
import { openTwins, operatorScope } from './twins.ts';

const listNames = (plans, objectId) =>
  plans.flatMap((plan) => (plan.objectId === objectId ? plan.planName : [])).sort();

test.concurrent('a list and an export yield both plans', async () => {
  const { planbase, objectId } = await openTwins({ isSearchable: true });
  const listed = await Array.fromAsync(planbase.plans.list({ objectId: [objectId], limit: 1 }));
  const exported = await Array.fromAsync(planbase.export(), ({ plan }) => plan);
  expect(listNames(listed, objectId)).toEqual(['Mine', 'Theirs']);
  expect(listNames(exported, objectId)).toEqual(['Mine', 'Theirs']);
});

test.concurrent('the setting org chooses the plan of a client, of a call, and of a feed', async () => {
  const { planbase, outsider, objectId, mine, theirs, readNames } = await openTwins();
  const refusal = await connect({ url: api, auth: outsider })
    .plans.get(objectId)
    .catch((error) => error);
  expect(refusal.code).toBe('ambiguous-id');
  await mine.rename('Mine 2');
  await theirs.rename('Theirs 2', connect({ url: api, auth: outsider, org: theirs.org }));
  expect(await readNames()).toEqual(['Mine 2', 'Theirs 2']);
  const feed = follow(planbase, { since: `${theirs.revision}`, org: theirs.org });
  for await (const { plan } of feed) {
    expect(plan.planName).toBe('Theirs 2');
    break;
  }
  const { revision } = await planbase.plans.get(objectId, { org: theirs.org });
  await planbase.plans.delete(objectId, { revision, org: theirs.org });
  expect(await readNames()).toEqual(['Mine 2', undefined]);
});

test.concurrent('an update that starts over stays with the plan that it has read', async () => {
  const { planbase, objectId, mine, theirs, readNames } = await openTwins();
  await mine.client.plans.delete(objectId, mine);
  await planbase.plans.update(objectId, async (plan) => {
    if (plan.planName === 'Theirs') {
      await mine.client.plans.create(mine.toPlan());
      await theirs.rename('Theirs 2');
    }
    plan.planName += ', edited';
  });
  expect(await readNames()).toEqual(['Mine', 'Theirs 2, edited']);
});

test.concurrent("a change's idempotency key covers the first write in each organization", async () => {
  const { planbase, objectId, mine, theirs, readNames } = await openTwins();
  const idempotencyKey = unique();
  for (const _ of ['first run', 'repeat']) {
    const change = planbase.change({ id: idempotencyKey, idempotencyKey });
    for (const { org, revision } of [mine, theirs])
      await change.plans.patch(objectId, { planName: org }, { org, revision });
  }
  expect(await readNames()).toEqual([mine.org, theirs.org]);
});

test.concurrent("an undo reverses the plan of the change's organization", async () => {
  const { planbase, mine, theirs, readNames } = await openTwins();
  const [own, shared] = [unique(), unique()];
  // With two writes, the undo must read the stored plan.
  for (const name of ['Theirs 2', 'Theirs 3']) await theirs.rename(name, theirs.client.change({ id: own }));
  expect(await undo(planbase, own)).toMatchObject({ reverted: 1, conflicts: [] });
  expect(await readNames()).toEqual(['Mine', 'Theirs']);

  for (const each of [mine, theirs]) await each.rename('Same', each.client.change({ id: shared }));
  await expect(undo(planbase, shared)).rejects.toThrow('Choose one with the option org.');
  await undo(planbase.with({ org: theirs.org }), shared);
  expect(await readNames()).toEqual(['Same', 'Theirs']);
});

/** Returns the settings with which an example program signs in as an operator of an organization. */
const toOperatorEnv = ({ env }, org) => ({
  ...process.env,
  ...env,
  PLANBASE_TOKEN_REQUEST: `${new URLSearchParams({ grant_type: 'client_credentials', scope: operatorScope, org })}`,
});

const runPython = (args, options) =>
  readEnd(Bun.spawn(['python3', ...args], { ...options, stdio: ['ignore', 'pipe', 'pipe'] }));

test('mirror.py keeps both plans, and deletes only one', async () => {
  const { objectId, mine, theirs } = await openTwins();
  const options = { cwd: makeFolder(), env: toOperatorEnv(newCustomer(), mine.org) };
  const readMirror = async () => {
    expect(await runPython([resolve('examples/mirror.py')], options)).toMatchObject({ code: 0 });
    using copy = new Database(join(options.cwd, 'plans.db'), { readonly: true });
    return copy.query('select org from plans where id = ?').values(objectId).flat().sort();
  };
  expect(await readMirror()).toEqual([mine.org, theirs.org].sort());
  await theirs.client.plans.delete(objectId, theirs);
  expect(await readMirror()).toEqual([mine.org]);
});

test('follower.ts keeps both plans, also when it catches up from the manifest', async () => {
  const { operator, objectId, mine, theirs } = await openTwins();
  let isTooOld = false;
  const gateway = newCustomer(async ({ url }, forward) => {
    if (!isTooOld || !url.includes('/v1/changes')) return forward();
    isTooOld = false;
    return new Response(null, { status: 410 });
  });
  const follower = new Follower(gateway.url, operator);
  const readCopy = () =>
    listNames(
      [...follower.plans.values()].map((text) => JSON.parse(text)),
      objectId,
    );
  await follower.begin();
  await theirs.rename('Theirs 2');
  isTooOld = true;
  await follower.catchUp();
  expect(readCopy()).toEqual(['Mine', 'Theirs 2']);
  await mine.client.plans.delete(objectId, mine);
  await follower.catchUp();
  expect(readCopy()).toEqual(['Theirs 2']);
});

test("the portal shows the plans of its token's organization", async () => {
  const { objectId, mine, theirs } = await openTwins();
  const env = { ...toOperatorEnv(newCustomer(), mine.org), PORT: '0' };
  await using portal = Bun.spawn([process.execPath, 'examples/portal/portal.ts'], { env, stdout: 'pipe' });
  const { value } = await portal.stdout.getReader().read();
  const [url] = /http\S+/.exec(new TextDecoder().decode(value));
  const readName = async (id) => (await (await fetch(`${url}plans/${id}`)).json().catch(() => ({}))).planName;
  await theirs.rename('Theirs 2');
  const { plan: later } = await mine.client.plans.create(mine.toPlan({}, unique()));
  await until('the portal has caught up', 20_000, async () => (await readName(later.objectId)) !== undefined);
  expect(await readName(objectId)).toBe('Mine');
});
