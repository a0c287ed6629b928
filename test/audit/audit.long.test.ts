import { expect, test } from 'bun:test';
import { openSearch } from '../../src/es/client.ts';
import { ensureHidden } from '../../src/es/generation.ts';
import { runCommand } from '../support/command.ts';
import { removeDocument, writeDocument } from '../support/indices.ts';
import { createIndexed, keepWriting, newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { type Plan, unique } from '../support/plans.ts';
import { freePort } from '../support/redis.ts';

const planbase = await startPlanbase({ ANTI_ENTROPY_MS: '3600000', INDEX_SHARDS: '3' });
const { names, roles } = planbase;
await until('anti-entropy has run', waitMs, async () => (await planbase.pipeline()).drift !== undefined);

/** Moves a service between plans on several shards until `isOver`. */
async function moveService(isOver: () => boolean): Promise<void> {
  const plans = await planbase.createNew(6);
  const moving = newPlan().linkedPlanServices.slice(0, 1);
  const replace = async (plan: Plan, more: typeof moving) => {
    const body = { ...plan, linkedPlanServices: [...plan.linkedPlanServices, ...more] };
    const { status } = await planbase.request('PUT', `/v1/plans/${plan.objectId}`, body, { 'if-match': '*' });
    expect(status).toBe(200);
  };
  while (!isOver()) {
    for (const plan of plans) {
      await replace(plan, moving);
      await replace(plan, []);
      // An audit checks every revision, and must be faster than the writes.
      await Bun.sleep(50);
    }
  }
  await replace(plans[0] ?? expect.unreachable(), moving);
}

test('audits find nothing during concurrent writes', async () => {
  const writing = keepWriting(planbase);
  let isOver = false;
  const moving = moveService(() => isOver);
  try {
    for (let round = 1; round <= 3; round++) {
      const { findings } = await planbase.audit({ pauseMs: 1_000 });
      expect(findings).toEqual([]);
    }
  } finally {
    isOver = true;
    await moving;
  }
  await planbase.expectConsistent(await writing.stop());
});

test('prints the findings as text or JSON, and exits with 1', async () => {
  const { share } = await createIndexed(planbase);
  await removeDocument(names.plans, share);
  const text = await planbase.run('audit');
  const { id, routing, version } = share;
  expect(text.lines[0]).toBe(
    `missing   plan "${routing}" of "example.com"  object "${id}"  expected ${version}`,
  );
  expect(text.lines.at(-1)).toBe('Differences: 1 missing.');
  expect(text.code).toBe(1);

  const json = await planbase.run('audit', '--json');
  const [finding, last] = json.lines.map((line) => JSON.parse(line));
  expect(finding).toMatchObject({ kind: 'missing', plan: routing, objectId: id, expected: `${version}` });
  expect(last.summary).toMatchObject({ agrees: false, findings: { missing: 1, stale: 0 }, pending: 0 });
  expect(json.code).toBe(1);
  await writeDocument(names.plans, share);
});

test('a repair removes documents without a plan, and reports those with too high a version', async () => {
  const {
    share: { routing, version },
  } = await createIndexed(planbase);
  const makeGhost = (version: number) => {
    const id = `ghost-${unique()}`;
    return { id, routing, version, source: { objectId: id, relation: 'plan' } };
  };
  // The second one is an hour ahead.
  const [removable, ahead] = [makeGhost(version), makeGhost(version + 3_600_000_000)];
  for (const ghost of [removable, ahead]) await writeDocument(names.plans, ghost);
  const { code, lines, errors } = await planbase.run('audit', '--repair');
  expect(lines).toContain(
    `surplus   plan ""  object "${removable.id}"  routed by "${routing}"  found ${version}`,
  );
  expect(errors).toContain('extra documents removed: 1');
  expect(errors).toContain('Extra documents that cannot be removed');
  expect([code, lines.at(-1)]).toEqual([1, 'Differences: 1 surplus.']);
  await removeDocument(names.plans, ahead);
});

test('prints a thousand findings and the number of all others', async () => {
  await planbase.createNew(126);
  await planbase.untilAtRest();
  const some = await planbase.run('audit', '--index', 'no-such-index');
  expect(some.code).toBe(1);
  expect(some.lines.filter((line) => line.startsWith('missing'))).toHaveLength(1_000);
  const more = Number(/^… and (\d+) more\. Use --all to print them\.$/.exec(some.lines[1_000] ?? '')?.[1]);
  expect(more).toBeGreaterThanOrEqual(8);
  const all = await planbase.run('audit', '--index', 'no-such-index', '--all');
  expect(all.lines.filter((line) => line.startsWith('missing'))).toHaveLength(1_000 + more);
});

test('an audit starts again if another generation becomes live', async () => {
  const search = openSearch((process.env['ELASTICSEARCH_URLS'] ?? '').split(','), 30_000, names);
  const live = await planbase.index();
  const empty = `${names.plans}-1`;
  const setLive = (index: string) => planbase.redis.store.redis.hset(names.state, 'live', index);
  // It would restore the live index.
  await roles['search-consumer'].stop();
  try {
    await ensureHidden(search, { index: empty, store: 'audited', shards: 1 });
    await setLive(empty);
    const { counts, findings } = await planbase.audit({ onProgress: () => void setLive(live) });
    expect(findings).toEqual([]);
    expect(counts.documents).toBeGreaterThan(1_000);
  } finally {
    await setLive(live);
    await search.indices.delete({ index: empty });
    await search.close();
    await planbase.replace('search-consumer');
  }
});

test('exits with 2 for invalid options, and with 3 if an engine is unreachable', async () => {
  const mistaken = await planbase.run('audit', '--fix');
  expect([mistaken.code, mistaken.errors]).toEqual([2, expect.stringContaining('--repair')]);
  const other = await planbase.run('audit', '--repair', '--index', 'some-index');
  expect([other.code, other.errors]).toEqual([2, expect.stringContaining('Remove --index')]);
  expect((await runCommand(['audit'], { ELASTICSEARCH_URLS: 'nowhere' })).code).toBe(2);
  const unreachable = `127.0.0.1:${freePort()}`;
  for (const env of [
    { REDIS_URL: `redis://${unreachable}` },
    { ELASTICSEARCH_URLS: `http://${unreachable}` },
  ]) {
    const { code, lines, errors } = await runCommand(['audit'], env);
    expect({ code, lines }).toEqual({ code: 3, lines: [] });
    expect(errors).toContain('is unreachable');
  }
});
