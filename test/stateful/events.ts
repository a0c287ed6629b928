/** What happens to a whole store, and what its operator then does as docs/operate/backup.md says. */
import { expect } from 'bun:test';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { backup, restore } from '../../src/commands/backup.ts';
import { erase } from '../../src/commands/erase.ts';
import { recover } from '../../src/commands/recover.ts';
import { readGap } from '../../src/store/history-gap.ts';
import { audit } from '../support/audit.ts';
import { deleteIndices, rejectIndexContent } from '../support/indices.ts';
import { waitMs } from '../support/own-planbase.ts';
import { admin } from '../support/pipeline.ts';
import { call, until } from '../support/planbase.ts';
import { takeSnapshot } from '../support/redis.ts';
import { act, writeSome } from './actions.ts';
import { importJson } from './imports.ts';
import { checkNamed, checkQuiet, type ForEach, noteLoss } from './losses.ts';
import { isSame, type State } from './model.ts';
import type { Org } from './org.ts';
import { makeOwnPlan } from './plans.ts';
import { check } from './properties.ts';
import type { Random } from './random.ts';
import type { DamagedStore } from './store.ts';

/** The first three do no damage. */
export function chooseEvents(random: Random) {
  const recovery = random.pick([restoreAndRecover, restoreAndRecover, recoverWithoutBackup]);
  const [damage, ...others] = random.shuffle([
    eraseSome,
    dropDeadLetters,
    restoreRedis,
    recovery,
    rollBack,
    restoreHistory,
  ]);
  return [age, age, backUp, damage, ...random.shuffle([...others, backUp])];
}

const age = (store: DamagedStore) => store.age();

async function backUp(store: DamagedStore, forEach: ForEach) {
  await store.settle();
  // `backup` refuses to continue a folder from before a loss.
  if (store.isReborn) store.backupFolder += '-next';
  await forEach(async (org) => {
    const { state, required, deletions } = org;
    org.backedUp = {
      state,
      required: new Set(required),
      deletions: new Map(deletions),
      links: await readLinks(org),
    };
  });
  if (store.damagedUpTo < 0) {
    await checkQuiet(store, forEach);
    await store.mustRun(backup, store.backupFolder);
    damageHistoryFile(store.backupFolder);
  }
  const { code, said } = await store.run(backup, store.backupFolder);
  if (code === 0) return checkRestorable(store, forEach, store.backupFolder);
  await followRefusal(store, forEach, said);
  await backUp(store, forEach);
}

/**
 * A gap in the history can hide that a plan was deleted on purpose. If the plan also has a lost write, `backup` assumes
 * that its revision in the folder is lost, too. The operator then follows its advice.
 */
async function followRefusal(store: DamagedStore, forEach: ForEach, said: string) {
  expect(store.hasOpenLosses && !store.isReborn, said).toBe(true);
  expect(said).toContain('has writes that the store has lost');
  expect(await readGap(store.stack.redis.store), said).toBeNumber();
  await store.mustRun(restore, store.backupFolder, '--history');
  await runRecover(store, forEach, new Map());
  await acceptLosses(store, forEach);
}

function damageHistoryFile(folder: string) {
  const path = join(
    folder,
    readdirSync(folder).find((name) => name.startsWith('history-')),
  );
  writeFileSync(path, readFileSync(path).reverse());
}

async function checkRestorable(store: DamagedStore, forEach: ForEach, folder: string) {
  const { code, said } = await store.run(restore, folder, '--check');
  await forEach((org) => check(org, 'restorable', code === 0, said));
}

/** Redis comes back older than the last backup. Anti-entropy and people write before the operator does anything. */
async function rollBack(store: DamagedStore, forEach: ForEach) {
  const folder = join(store.folder, 'newer');
  await store.settle();
  const comeBack = await takeSnapshot(store.stack.redis);
  await loseWrites(store, forEach, async () => {
    await store.tick();
    await store.mustRun(backup, folder);
    await store.stop();
    await comeBack();
    await store.start({ ANTI_ENTROPY_MS: '500' });
    const target = { url: store.stack.redis.url, names: store.stack.names };
    await until(
      'the index is repaired',
      waitMs,
      async () => (await audit({ pauseMs: 50 }, target)).findings.length === 0,
    );
    const { code, said } = await store.run(backup, folder);
    await forEach((org) => check(org, 'newer', code === 1, said));
  });
  await store.mustRun(backup, folder);
  await checkRestorable(store, forEach, folder);
}

/** The lost writes get higher revisions than all later ones. The model of an undo compares them, so this comes last. */
export async function loseWithClockAhead(store: DamagedStore, forEach: ForEach) {
  const { redis, names } = store.stack.redis.store;
  const folder = join(store.folder, 'last');
  await store.mustRun(backup, folder);
  // This is what Redis keeps of a clock that was an hour ahead for a moment.
  await redis.hincrby(names.state, 'number', 3_600_000_000);
  await loseWrites(store, forEach, async () => {
    await store.stop();
    await redis.flushall();
    await store.mustRun(restore, folder);
    await store.start();
  });
}

/** People write, `lose` takes that back, and they write again. The operator then recovers, and accepts the rest. */
async function loseWrites(store: DamagedStore, forEach: ForEach, lose: () => Promise<void>) {
  const before = new Map();
  await forEach(async (org) => {
    const kept = { required: new Set(org.required), deletions: new Map(org.deletions) };
    await writeSome(org);
    await writeSome(org);
    before.set(org, { ...kept, confirmed: org.state });
  });
  await lose();
  await endDamage(store, forEach);
  const written = new Map<Org, State>();
  await forEach(async (org) => {
    const { required, deletions, confirmed } = before.get(org);
    org.log.push('Redis has lost those writes.');
    org.required = required;
    loseDeletions(org, 'redis', deletions);
    noteLoss(org, confirmed);
    const { head } = org;
    await writeSome(org);
    written.set(org, new Map([...org.state].filter(([, { revision }]) => revision > head)));
  });
  await runRecover(store, forEach, written);
  await acceptLosses(store, forEach);
}

async function acceptLosses(store: DamagedStore, forEach: ForEach) {
  await store.mustRun(recover, '--accept');
  store.hasOpenLosses = false;
  await checkQuiet(store, forEach);
  await endDamage(store, forEach);
  // The operator has given up the lost deletions, so those plans must come back after a later loss.
  await forEach((org) => {
    for (const id of org.state.keys()) org.deletions.delete(id);
  });
}

async function readLinks(org: Org) {
  const links = new Map();
  for (let next = ''; next !== undefined;) {
    const response = await org.send('GET', `/v1/revisions?hasLinks=true&limit=100${next}`, undefined, {
      'change-token': `${org.head}`,
    });
    check(org, 'links', response.ok, `the list is ${response.status}`);
    const { items = [], cursor } = await response.json();
    for (const { revision, base, copyOf, marks } of items) links.set(revision, { base, copyOf, marks });
    next = cursor && `&cursor=${cursor}`;
  }
  return links;
}

async function checkLinks(org: Org) {
  const links = await readLinks(org);
  // After a loss without a backup, the API no longer lists the earlier revisions.
  for (const [revision, link] of org.backedUp.isHidden ? [] : org.backedUp.links)
    check(org, 'links', link.base !== undefined && isSame(links.get(revision), link), `r${revision}`);
  for (const { before, after } of org.changeSets.flatMap(({ writes }) => writes))
    if (before && links.has(after?.revision))
      check(org, 'links', links.get(after.revision).base === before.revision, `r${after.revision}`);
}

async function endDamage(store: DamagedStore, forEach: ForEach) {
  store.damagedUpTo = (await store.tick()) - 1;
  await store.settle();
  await forEach((org) => org.observe());
}

/** @param kept the deletions that the engine still has */
function loseDeletions({ deletions }: Org, engine: 'redis' | 'history', kept = new Map()) {
  for (const [id, lostBy] of deletions) if (kept.get(id) !== lostBy) lostBy.add(engine);
}

async function eraseSome(store: DamagedStore, forEach: ForEach) {
  const text = 'Forgetme';
  const paths = new Map<Org, string[]>();
  await forEach(async (org) => {
    const plan = { ...makeOwnPlan(org.name, 'secret', org.random), planName: text };
    const path = `/v1/plans/${plan.objectId}`;
    const revision = (await org.mustSend('POST', '/v1/plans', plan, { 'change-reason': text })).headers.get(
      'change-token',
    );
    const asOf = new Date().toISOString();
    await org.mustSend('DELETE', path, undefined, { 'if-match': '*' });
    const own = ['', `?asOf=${asOf}`, '/revisions', `/revisions/${revision}`, `/difference?to=${revision}`];
    paths.set(org, [
      ...own.map((end) => path + end),
      `/v1/changes?since=${org.head}`,
      '/v1/revisions',
      '/v1/plans',
      '/v1/exports',
    ]);
  });
  await store.age();
  await forEach(async (org) => {
    const id = org.random.pick(org.random.pick(org.changeSets).writes).id;
    const selections = org.random.oneIn(2)
      ? [['--org', org.name]]
      : [
          ['--plan', 'secret', '--org', org.name],
          ['--plan', id, '--org', org.name],
        ];
    org.log.push(`erase ${selections.flat().join(' ')}`);
    await Promise.all(selections.map((selection) => store.mustRun(erase, ...selection, '--write')));
    loseDeletions(org, 'history');
    for (const path of paths.get(org))
      check(org, 'erased', !(await (await org.send('GET', path)).text()).includes(text), path);
  });
  await endDamage(store, forEach);
}

/** The history rejects the writes of one round, and the operator gives them up. */
async function dropDeadLetters(store: DamagedStore, forEach: ForEach) {
  await store.settle();
  const accept = await rejectIndexContent(store.stack.names.history);
  store.damagedUpTo = Infinity;
  await forEach(act);
  await store.settle();
  await accept();
  const send = (method: string, path: string) =>
    call(method, `/v1/dead-letters${path}`, { base: store.url, headers: admin });
  for (;;) {
    const { items } = await (await send('GET', '')).json();
    if (items.length === 0) break;
    for (const { deadLetterId } of items) expect((await send('DELETE', `/${deadLetterId}`)).ok).toBe(true);
  }
  await store.age();
  await forEach((org) => {
    org.log.push('The dead letters are dropped.');
    loseDeletions(org, 'history');
  });
  await endDamage(store, forEach);
}

async function restoreHistory(store: DamagedStore, forEach: ForEach) {
  const { plans, history } = store.stack.names;
  await store.age();
  await store.stop();
  await deleteIndices(`${plans}-*`, `${history}*`);
  await store.start();
  await store.mustRun(restore, store.backupFolder, '--history');
  await forEach((org) => loseDeletions(org, 'history', org.backedUp.deletions));
  await runRecover(store, forEach, new Map());
  await forEach(checkLinks);
}

/** Returns the plans that each organization had, as far as the history is sure to have them. */
async function loseRedis(store: DamagedStore, forEach: ForEach) {
  const lost = new Map<Org, State>();
  await forEach(async (org) => {
    // It may be interrupted, and then resumes in a store without its lines.
    await importJson(org);
    lost.set(org, new Map([...org.state].filter(([, { revision }]) => revision > store.damagedUpTo)));
  });
  await store.stop();
  await store.stack.redis.store.redis.flushall();
  return lost;
}

async function restoreRedis(store: DamagedStore, forEach: ForEach) {
  const lost = await loseRedis(store, forEach);
  await store.mustRun(restore, store.backupFolder);
  store.hasOpenLosses = true;
  await store.start();
  await endDamage(store, forEach);
  await forEach(async (org) => {
    expect(org.state).toEqual(org.backedUp.state);
    org.required = new Set(org.backedUp.required);
    loseDeletions(org, 'redis', org.backedUp.deletions);
    await checkLinks(org);
  });
  return lost;
}

async function restoreAndRecover(store: DamagedStore, forEach: ForEach) {
  await runRecover(store, forEach, await restoreRedis(store, forEach));
}

async function recoverWithoutBackup(store: DamagedStore, forEach: ForEach) {
  const { redis, names } = store.stack.redis.store;
  const id = await redis.hget(names.state, 'store');
  const lost = await loseRedis(store, forEach);
  await redis.hsetnx(names.state, 'store', id);
  store.isReborn = true;
  await store.start();
  await endDamage(store, forEach);
  await forEach((org) => {
    org.backedUp.isHidden = true;
    loseDeletions(org, 'redis');
  });
  await runRecover(store, forEach, lost);
}

/** @param lost the plans that each organization must have afterward */
async function runRecover(store: DamagedStore, forEach: ForEach, lost: ReadonlyMap<Org, State>) {
  const { code, said } = await store.run(recover, '--write');
  expect(code, said).toBeLessThan(2);
  await forEach(async (org) => {
    org.log.push(
      'recover',
      ...said
        .split('\n')
        .filter((line) => line.includes(`  ${org.name}  `))
        .map((line) => `  > ${line}`),
    );
    const writes = await org.observe();
    checkNamed(org, { code, said });
    const revived = writes.filter(({ before }) => before === undefined).map(({ id }) => id);
    // Nothing can know of a deletion that both engines have lost.
    for (const [id, lostBy] of org.deletions)
      if (lostBy.size < 2) check(org, 'recover', !revived.includes(id), `${id} is back`);
    for (const id of revived) org.deletions.delete(id);
    for (const [id, { plan }] of lost.get(org) ?? [])
      check(org, 'recover', isSame(org.state.get(id)?.plan, plan), `${id} is lost`);
  });
  await endDamage(store, forEach);
}
