/** The version changes during a rebuild. Each test continues where the previous one ended. */
import { describe, expect, test } from 'bun:test';
import { mappingHash } from '../../src/es/generation.ts';
import { readRebuild, requestRebuild } from '../../src/store/indexing/rebuild.ts';
import { atEnd } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import { failAliasChanges } from '../support/elasticsearch-proxy.ts';
import { newPlan, waitMs } from '../support/own-planbase.ts';
import { patience } from '../support/patience.ts';
import { call, indexingState, until } from '../support/planbase.ts';
import { launchRole } from '../support/role.ts';
import { openStack } from '../support/stack.ts';
import { copyWithField } from './other-version.ts';

/** Without a relay, the consumers claim new plans. Anti-entropy's regular check never comes. */
const stack = await openStack({
  OUTDATED_INDEX: 'rebuild',
  ANTI_ENTROPY_MS: '3600000',
  ...patience,
  SWEEP_EVERY_MS: '200',
  SWEEP_AFTER_MS: '200',
});
atEnd(stack.stop);
const { store } = stack.redis;
const [{ url: base }, firstConsumer] = await Promise.all([
  stack.start('api'),
  stack.start('search-consumer'),
]);
const otherVersion = copyWithField({ hasOwnMarker: true });

async function createSearchable(): Promise<void> {
  const body = newPlan();
  expect((await call('POST', '/v1/plans', { base, body })).status).toBe(201);
  await until(
    'the plan is searchable',
    waitMs,
    async () => (await indexingState(body.objectId, base)) === 'searchable',
  );
}

const countPlans = () => call('GET', '/v1/elastic/plans/_count', { base });

/** A consumer that watches another version's rebuild sends `WATCH` once a second, and gives up on it after ten. */
async function untilWatchedLongEnough(): Promise<void> {
  const countLooks = async () =>
    Number(/cmdstat_watch:calls=(\d+)/.exec(await store.redis.info('commandstats'))?.[1] ?? 0);
  await until(
    'the rebuild was watched or has ended',
    waitMs,
    async () => (await countLooks()) >= 14 || (await readRebuild(store)) === undefined,
  );
}

function launchOther(env = {}) {
  const other = launchRole('search-consumer', { ...stack.settings, ...env }, otherVersion);
  atEnd(other.stop);
  return other;
}

describe("another version's rebuild", () => {
  let consumer = firstConsumer;
  let rebuildId = '';

  test('goes on while a consumer of that version is alive', async () => {
    await createSearchable();
    const other = launchOther({ ELASTICSEARCH_URLS: failAliasChanges().url });
    await until('the rebuild has begun', waitMs, async () => (await readRebuild(store))?.begun === true);
    rebuildId = (await readRebuild(store)).id;
    await createSearchable();
    await untilWatchedLongEnough();
    expect(await readRebuild(store, rebuildId)).toMatchObject({ runs: true, outcome: undefined });
    await consumer.stop();
    await other.stop();
  });

  test('leaves a plan without the marker, which doctor reports', async () => {
    expect((await countPlans()).status).toBe(503);
    const { lines } = await runCommand(['doctor'], stack.settings);
    expect(lines.join(' ')).toContain('An earlier version of Planbase has indexed');
  });

  test('is abandoned once that version is gone, even by the successor of a consumer that died watching it', async () => {
    await stack.launch('search-consumer', { FAILPOINT: 'kill after rebuild.watch' }).exited;
    consumer = await stack.start('search-consumer');
    expect(await readRebuild(store, rebuildId)).toMatchObject({ runs: false, outcome: 'abandoned' });
    await createSearchable();
  });

  test('needs no operator and no further rebuild to repair the plan that lacks the marker', async () => {
    await until('searches are answered', waitMs, async () => (await countPlans()).ok);
    expect(await (await countPlans()).json()).toMatchObject({ count: 3 });
    expect(await store.redis.zcard(stack.names.key('rebuilds'))).toBe(1);
  });

  test("makes way for this version's rebuild, even if it never began", async () => {
    await consumer.stop();
    const ownIndex = await stack.index();
    const other = launchOther();
    await until(
      'the index is that of the other version',
      waitMs,
      async () => (await stack.index()) !== ownIndex,
    );
    await other.stop();
    const { id } = await requestRebuild(store, 'another mapping', 'test');
    await stack.start('search-consumer');
    expect(await readRebuild(store, id)).toMatchObject({ outcome: 'abandoned' });
    const [latest] = await store.redis.zrange(stack.names.key('rebuilds'), -1, -1);
    expect(await readRebuild(store, latest)).toMatchObject({ mapping: mappingHash });
  });
});
