/** Syncs a sequence of good files, with kills and a colleague's edits between them. */
import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { addStars, isCommit, makeRows, openSource, setPrice, toSheet } from './synced-source.ts';

/** Enough for two transactions, so that a kill can leave a part of a file written. */
const planCount = 70;
/** No file has this price. */
const editedPrice = 777;
const options = ['--max-delete', '999', '--max-change', '999', '--confirm-values'];

const prices = ['$63', '$250', '$250 after deductible', '20% after deductible', 'Not covered', ''];
const row = fc.record({
  deductible: fc.constantFrom(500, 900),
  price: fc.constantFrom(...prices),
  team: fc.constantFrom('North', 'South', ''),
});
const night = fc.record({
  rows: fc.array(fc.option(row, { freq: 8 }), { minLength: planCount, maxLength: planCount }),
  edits: fc.array(fc.tuple(fc.nat(planCount - 1), fc.constantFrom('price', 'stars', 'delete')), {
    maxLength: 3,
  }),
  overwrites: fc.boolean(),
  kill: fc.option(fc.record({ commit: fc.nat(1), isForwarded: fc.boolean() }), { freq: 2 }),
});

const toRows = ({ rows }) =>
  makeRows(planCount).flatMap((each, at) => (rows[at] ? { ...each, ...rows[at] } : []));
const hasEditedPrice = ({ benefits }) => benefits[0]?.copay === editedPrice;
const hasStars = ({ custom }) => custom.stars !== undefined;
const listKeys = (stored, isWanted) =>
  Object.keys(stored)
    .filter((key) => isWanted(stored[key].plan))
    .sort();

/** Leaves out the organization, the label, whose digests depend on it, and the field for which the files have no column. */
function toValues(stored, org) {
  const omitted = ['revision', 'syncedFrom', 'stars', 'creationDate'];
  return JSON.parse(
    JSON.stringify(stored, (name, value) => (omitted.includes(name) ? undefined : value)).replaceAll(org, ''),
  );
}

async function runNights(nights): Promise<void> {
  let running: { child; kill; commits: number } | undefined;
  const source = openSource(async (request, forward) => {
    if (!isCommit(request) || running === undefined || running.kill?.commit !== running.commits++)
      return forward();
    const { child, kill } = running;
    if (kill.isForwarded) await forward();
    child.kill('SIGKILL');
    return new Response(null, { status: 503 });
  });

  async function editPlans(edits): Promise<void> {
    for (const [at, kind] of edits) {
      const { plan } = (await source.read())[`P${at}`] ?? {};
      if (plan === undefined || (kind === 'price' && !plan.benefits[0]?.covered)) continue;
      await source.edit(`P${at}`, { price: setPrice(editedPrice), stars: addStars }[kind]);
    }
  }

  for (const { edits, overwrites, kill, ...file } of nights) {
    const before = await source.read();
    const args = [
      ...(await source.toSheetArgs(toSheet(toRows(file)))),
      ...options,
      ...(overwrites ? ['--overwrite'] : []),
    ];
    running = { child: await source.start(['sync', '--source', 'catalog', ...args]), kill, commits: 0 };
    const code = await running.child.exited;
    running = undefined;
    const after = await source.read();
    if (code === 1) expect(after).toEqual(before);
    if (overwrites) expect(code).not.toBe(1);
    else
      for (const isEdited of [hasEditedPrice, hasStars])
        expect(listKeys(after, isEdited)).toEqual(listKeys(before, isEdited));
    await editPlans(edits);
  }

  const last = toRows(nights.at(-1));
  const before = await source.read();
  const isGone = ({ objectId }) => !last.some(({ code }) => objectId.endsWith(`:${code}:2027`));
  const contradicted = listKeys(before, (plan) => hasEditedPrice(plan) || (hasStars(plan) && isGone(plan)));
  const { code, errors } = await source.syncRows(last, ...options);
  const reported = [...errors.matchAll(/:(P\d+):2027\).* edited by bob/g)].map(([, key]) => key);
  expect({ code, reported: [...new Set(reported)].sort() }, errors).toEqual({
    code: contradicted.length > 0 ? 1 : 0,
    reported: contradicted,
  });
  if (code === 1) expect(await source.syncRows(last, ...options, '--overwrite')).toMatchObject({ code: 0 });

  const fresh = openSource();
  await fresh.syncRows(last, ...options);
  const result = await source.read();
  expect(toValues(result, source.org)).toEqual(toValues(await fresh.read(), fresh.org));
  expect(listKeys(result, hasStars)).toEqual(listKeys(before, (plan) => hasStars(plan) && !isGone(plan)));
  expect(await source.syncRows(last, ...options)).toMatchObject({ code: 0, result: 'unchanged' });
  expect(await source.read()).toEqual(result);
}

test('the store ends as after a first sync of the last file, apart from reported edits, and then rests', async () => {
  const seed = Number(process.env['PLANBASE_TEST_SEED'] ?? 1);
  const nights = fc.array(night, { minLength: 3, maxLength: 4 });
  await fc.assert(fc.asyncProperty(nights, runNights), { seed, numRuns: 4, endOnFailure: true });
}, 300_000);
