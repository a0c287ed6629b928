/** The ways to write plans: `import`, Files, the sheet, and an undo. */
import { expect } from 'bun:test';
import { join } from 'node:path';
import fc from 'fast-check';
import { listWrites } from '../../files/change-sets/history.ts';
import { Undo } from '../../files/plans/change-sets/undo.ts';
import { connect } from '../../packages/planbase-client/index.ts';
import { type } from '../../web/admin/sheet/sheet.fixture.ts';
import { toSaveWrites } from '../../web/admin/sheet/writes.ts';
import { FilesApi } from '../../web/ui/worker/api.ts';
import { check } from '../../web/ui/worker/check.ts';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { api, token } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';

export const variants = ['00', '01', '03'];
export const start = { deductible: 1000, rate: 400 };
export const toId = (number, variant) => `99901TX001000${number}-${variant}`;
const findNumbers = (text) => [...new Set(text.match(/(?<=99901TX001000)\d/g))].map(Number).sort();

/** Has all plans' variant 00 first, so that no two variants of a plan are adjacent. */
export function toTables(plans, chosen = variants, services = 1) {
  const rows = chosen.flatMap((variant) => plans.map((plan, at) => ({ ...plan, id: toId(at, variant) })));
  const toRows = ({ id, revision = '', deductible }) =>
    Array.from(
      { length: services },
      (_, at) =>
        `${id},2027,${revision},${id},HMO,TX,Individual,Silver,1,2027-01-01,${deductible},Care ${at},yes`,
    );
  return {
    'plans.csv': [
      'plan,planYear,revision,attribute hiosPlanId,planType,state,market,metalLevel,ehbShare,validFrom,deductible,benefit,covered',
      ...rows.flatMap(toRows),
      '',
    ].join('\n'),
    'rates.csv': [
      'plan,planYear,revision,ratingArea,counties,age 0',
      ...rows.map(({ id, revision = '', rate }) => `${id},2027,${revision},10,48201,${rate}`),
      '',
    ].join('\n'),
  };
}

export async function openOrg(plans) {
  const [name, folder] = [`${unique()}.example`, makeFolder()];
  const bearer = await token({ org: name });
  const me = connect({ url: api, auth: bearer });
  const bob = connect({ url: api, auth: await token({ org: name, subject: 'bob' }) });
  const toObjectId = (number, variant) => `${name}:${toId(number, variant)}:2027`;
  const read = (number) => Promise.all(variants.map((each) => me.plans.get(toObjectId(number, each))));
  async function run(tables, flags, url = api, auth = bearer) {
    for (const [file, text] of Object.entries(tables)) await Bun.write(join(folder, file), text);
    const paths = Object.keys(tables).map((file) => join(folder, file));
    const line = ['cli/main.ts', 'import', ...paths, ...flags, '--url', url, '--token', auth];
    return readEnd(Bun.spawn([process.execPath, ...line], { stdio: ['ignore', 'pipe', 'pipe'] }));
  }
  expect(await run(toTables(plans), ['--whole-market'])).toMatchObject({ code: 0 });
  return {
    name,
    folder,
    me,
    bob,
    read,
    run,
    page: new FilesApi({ url: api }, async () => bearer),
    readDeductibles: async (number) => (await read(number)).map(({ plan }) => plan.planCostShares.deductible),
    addNote: (number, variant) =>
      bob.plans.update(toObjectId(number, variant), (plan) => {
        plan.attributes.note = 'checked';
      }),
    async set(client, number, { deductible, rate }) {
      for (const variant of variants)
        await client.plans.update(toObjectId(number, variant), (plan) => {
          plan.planCostShares.deductible = deductible;
          plan.premiums[0].prices = { 0: rate };
        });
    },
  };
}

const change = fc.record({
  deductible: fc.integer({ min: 1100, max: 2000 }),
  percent: fc.integer({ min: 1, max: 20 }),
  variant: fc.constantFrom(...variants),
});
export const wanted = fc
  .sample(change, { seed: 1, numRuns: 3 })
  .map((each) => ({ ...each, rate: 400 + 4 * each.percent }));

/** A colleague leaves plan 0 alone, changes another value of plan 1, and the same values of plan 2. */
async function interfere(org) {
  await org.addNote(1, wanted[1].variant);
  await org.set(org.bob, 2, { deductible: 900, rate: 390 });
}

/** Returns tables that change only variant 01, and that were exported before the colleague's edits. */
async function prepareTables(org) {
  const edit = async (plan, at) => ({ ...plan, revision: `r${(await org.read(at))[1].revision}` });
  const tables = toTables(await Promise.all(wanted.map(edit)), ['01']);
  await interfere(org);
  return tables;
}

/** Each makes the wanted changes, checks its preview, and returns the numbers of the plans with a conflict. */
const doors = {
  async command(org) {
    const tables = await prepareTables(org);
    const preview = await org.run(tables, ['--dry-run']);
    const { code, errors } = await org.run(tables, ['--replace']);
    expect(preview).toMatchObject({ code, output: expect.stringContaining(' 6 changed') });
    expect(errors).toContain(' 6 replaced');
    return findNumbers(errors.match(/.* stays .*/g).join());
  },
  async files(org) {
    const files = Object.entries(await prepareTables(org)).map(([name, text]) => new File([text], name));
    const { checked, prepared } = await check(org.page, files, { overwrites: true, completes: [] }, () => {});
    await prepared.apply(org.page.send, 'Filing', { onProgress() {}, signal: new AbortController().signal });
    expect(prepared.result).toMatchObject({ saved: checked.writes, refused: [] });
    return checked.plans.flatMap(({ objectId, notes }) => (notes.length > 0 ? findNumbers(objectId) : []));
  },
  async sheet(org) {
    const opened = await Promise.all(wanted.map((_, at) => org.read(at)));
    await interfere(org);
    const conflicts = [];
    for (const [at, { deductible, percent }] of wanted.entries()) {
      const plans = opened[at].map(({ plan }) => plan);
      const { edits } = type(plans, { Deductible: `${deductible}`, 'Rating area 10': `+${percent}%` });
      const writes = toSaveWrites(await org.read(at), edits);
      if (writes === undefined) conflicts.push(at);
      else await org.me.transact(writes, { updatesBenchmark: true });
    }
    return conflicts;
  },
  async undo(org) {
    const changeSet = unique();
    for (const [at, plan] of wanted.entries()) {
      await org.set(org.me, at, plan);
      await org.set(org.me.change({ id: changeSet }), at, start);
    }
    await interfere(org);
    const writes = await listWrites(org.page.send, { changeSet });
    const preview = await new Undo(org.page.send, writes, { isDryRun: true }).run();
    expect(await new Undo(org.page.send, writes).run()).toEqual(preview);
    return preview.conflicts.flatMap(({ plan }) => findNumbers(plan));
  },
};

/**
 * Makes the wanted changes in each way, for a new organization, and checks that all give the same result. Returns that.
 *
 * @param readMore returns further parts of an organization's result
 */
export async function expectSameResults(readMore = async (_org) => ({})) {
  const results = [];
  for (const door of Object.values(doors)) {
    const org = await openOrg(wanted.map(() => start));
    const conflicts = await door(org);
    const stored = (await Promise.all(wanted.map((_, at) => org.read(at)))).flat();
    const result = { conflicts, ...(await readMore(org)), plans: stored.map(({ plan }) => plan) };
    results.push(JSON.parse(JSON.stringify(result).replaceAll(org.name, '')));
  }
  for (const result of results) expect(result).toEqual(results[0]);
  return results[0];
}
