/** Reads of the history that take more than one page. */
import { expect, test } from 'bun:test';
import { readCandidates } from '../../src/es/history-erasure.ts';
import { readSummaries } from '../../src/es/history-links.ts';
import { Names } from '../../src/names.ts';
import { makeFolder } from '../support/at-end.ts';
import { maintenance, runInProcess } from '../support/command-in-process.ts';
import { planNamed, startEngines } from '../support/own-engines.ts';
import { takeSnapshot } from '../support/redis.ts';

test("reads all pages of revisions, and recognizes a plan's last one at the end of a page", async () => {
  const { search, names } = await startEngines();
  // A page has 500 summaries, or 1,000 candidates for erasure.
  const revisions = Array.from({ length: 1_002 }, (_, index) => index + 1);
  const operations = revisions.flatMap((revision) => {
    const plan = revision <= 1_000 ? 'a' : 'b';
    return [{ create: { _id: `${revision}`, routing: plan } }, { plan, revision }];
  });
  await search.bulk({ index: names.history, operations, refresh: true });
  const toRevision = ({ revision }) => revision;
  expect((await readSummaries(search, ['a', 'b'])).map(toRevision)).toEqual(revisions.toReversed());
  const pages = await Array.fromAsync(readCandidates(search, { from: '0' }, new AbortController().signal));
  const candidates = pages.flat();
  expect(candidates.map(toRevision)).toEqual(revisions);
  expect(candidates.filter(({ isLast }) => isLast).map(toRevision)).toEqual([1_000, 1_002]);
});

test('all pages of lost plans are recovered, backed up, and restored', async () => {
  const { redis, store, names, settings, put, run, storeHistory, readHistory } = await startEngines();
  await put(planNamed('kept'));
  await storeHistory();
  const comeBack = await takeSnapshot(redis);
  // A page has 50 plans to recover, 20 revisions to back up, or 1 MiB of a file to restore.
  const planType = 'x'.repeat(22_000);
  await Promise.all(Array.from({ length: 51 }, (_, number) => put(planNamed(`p${number}`, { planType }))));
  await storeHistory();
  await comeBack();
  expect(await run('recover', '--write')).toMatchObject({ code: 0 });
  expect(await store.redis.zcard(names.key('plans'))).toBe(52);

  const folder = makeFolder();
  const copy = new Names(`${names.scope}-copy`);
  expect(await run('backup', folder)).toMatchObject({ code: 0 });
  expect(
    await runInProcess(maintenance, ['restore', folder], { ...settings, NAME_PREFIX: copy.scope }),
  ).toMatchObject({
    code: 0,
  });
  expect(await store.redis.zcard(copy.key('plans'))).toBe(52);
  // Each recovered plan has its lost revision and the copy of it.
  expect((await readHistory(copy.history)).length).toBe(103);
});
