import { expect, test } from 'bun:test';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import { holdSearches } from '../support/elasticsearch-proxy.ts';
import { call, indexingState, instance, until } from '../support/planbase.ts';
import { planNumber } from '../support/plans.ts';
import { launchRole, startRole } from '../support/role.ts';
import { openStack } from '../support/stack.ts';
import { toReleaseName } from './releases.ts';
import { isInClone, unpackService } from './unpack-service.ts';

/** The plans of 1.2.0 have no tokens. Those of 1.3.0 do, but lack the amounts by which plans are sorted. */
const releases = [
  { commit: '6a2ec5f1', hasTokens: false },
  { commit: '7388d1cb', hasTokens: true },
  { commit: '7ae2c6ea', hasTokens: true, sortsByPath: true },
].map((release) => ({ ...release, name: toReleaseName(release.commit) }));
const waitMs = 120_000;
const query = { has_child: { type: 'planCostShare', query: { range: { copay: { gte: 1 } } } } };

test.skipIf(!releases.every(({ commit }) => isInClone(commit))).each(releases)(
  'the current API and the API of $name find all plans through an upgrade and a rollback',
  async ({ commit, hasTokens, sortsByPath }) => {
    const released = makeFolder();
    await unpackService(commit, released);
    const stack = await openStack({ LEASE_MS: '3000' }, released);
    atEnd(stack.stop);
    const proxy = holdSearches(/joinTokens/);
    const [current, former] = await Promise.all([
      startRole('api', { ...stack.settings, ELASTICSEARCH_URLS: proxy.url }),
      ...['api', 'relay', 'search-consumer'].map((role) => stack.start(role)),
    ]);
    atEnd(() => current.stop());

    const aggs = {
      benefits: { children: { type: 'benefit' }, aggs: { copay: { stats: { field: 'copay' } } } },
    };
    const search = async ({ url }, options) =>
      (await call('POST', '/v1/search', { base: url, body: { query, aggs, ...options } })).json();
    const sortByPath = () => search(current, { sort: ['planCostShares.deductible'], size: 1 });
    const stored: string[] = [];

    /** Writes another plan, and searches for all. Returns whether the current version avoided the join. */
    async function writeAndFind(): Promise<boolean> {
      const plan = planNumber(`n${stored.length}`);
      const benefit = { _org: plan._org, objectId: `${plan.objectId}-yoga`, objectType: 'benefit' };
      const body = { ...plan, benefits: [{ ...benefit, name: 'Yoga', covered: true, copay: 5 }] };
      await call('POST', '/v1/plans', { base: former.url, body });
      stored.push(body.objectId);
      await until(
        'the plan is searchable',
        waitMs,
        async () => (await indexingState(body.objectId, former.url)) === 'searchable',
      );
      proxy.searches.length = 0;
      const [found, foundByFormer] = await Promise.all([search(current), search(former)]);
      expect(found).toMatchObject({ total: { value: stored.length } });
      expect(found).toEqual({ ...foundByFormer, tookMs: found.tookMs });
      return proxy.searches.some((sent) => /planCostShare::copay|"planCostShares_copay":/.test(sent));
    }

    async function rebuildWith(folder: string): Promise<void> {
      const rebuild = runCommand(['rebuild'], stack.settings, folder);
      while (Bun.peek.status(rebuild) === 'pending') await writeAndFind();
      expect(await rebuild).toMatchObject({ code: 0 });
    }

    async function expectFormerIndex(): Promise<void> {
      const usesTokens = await writeAndFind();
      if (!hasTokens) expect(usesTokens).toBe(false);
      expect(await sortByPath()).toMatchObject(sortsByPath ? { hits: [{ sort: [2000] }] } : { status: 503 });
    }

    await writeAndFind();
    await expectFormerIndex();
    const consumer = launchRole('search-consumer', stack.settings);
    atEnd(() => consumer.stop());
    await rebuildWith(instance.root);
    // Unlike `until`, this loop ends at the first wrong answer.
    let usesTokens = false;
    while (!usesTokens) usesTokens = await writeAndFind();
    expect(await sortByPath()).toMatchObject({ hits: [{ sort: [2000] }] });

    // Each version continues the other's pages.
    const paged = { size: 1, paged: true };
    const first = await search(current, paged);
    const second = await search(former, { ...paged, cursor: first.cursor });
    const third = await search(current, { ...paged, cursor: second.cursor });
    expect([first, second, third].map(({ hits }) => hits[0].objectId)).toEqual(stored.toSorted().slice(0, 3));

    await rebuildWith(released);
    await expectFormerIndex();
  },
);
