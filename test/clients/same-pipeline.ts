/** The same plans give the same store, as JSON or as a table, and through `import` or `sync`. */
import { expect } from 'bun:test';
import { join } from 'node:path';
import fc from 'fast-check';
import { importPlans } from '../../cli/commands/import.ts';
import { sync } from '../../cli/commands/sync.ts';
import { makeFolder } from '../support/at-end.ts';
import { runInProcess } from '../support/command-in-process.ts';
import { api, call, instance, token } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';

const values = fc.record({
  planType: fc.constantFrom('HMO', 'PPO'),
  metalLevel: fc.constantFrom('Silver', 'Silver', 'Gold'),
  deductible: fc.integer({ min: 1_000, max: 3_000 }),
  copays: fc.array(fc.integer({ min: 20, max: 60 }), { minLength: 2, maxLength: 2 }),
  rate: fc.integer({ min: 400, max: 560 }),
});
/** The second night has the plans of the first, of which some have changed, and perhaps new ones. */
const nights = fc
  .tuple(
    fc.array(fc.tuple(values, fc.option(values, { freq: 2 })), { minLength: 1, maxLength: 4 }),
    fc.array(values, { maxLength: 2 }),
  )
  .map(([plans, added]) => [
    plans.map(([first]) => first),
    [...plans.map(([first, next]) => next ?? first), ...added],
  ]);

function toTables(plans) {
  const rows = plans.flatMap(({ planType, metalLevel, deductible, copays }, at) =>
    copays.map(
      (copay, service) =>
        `P${at},2027,${planType},TX,${metalLevel},Individual,1,2027-01-01,${deductible},Care ${service},yes,$${copay}\n`,
    ),
  );
  return {
    'plans.csv': `plan,planYear,planType,state,metalLevel,market,ehbShare,validFrom,deductible,benefit,covered,copay\n${rows.join('')}`,
    'rates.csv': `plan,planYear,ratingArea,counties,age 0\n${plans.map(({ rate }, at) => `P${at},2027,10,48201,${rate}\n`).join('')}`,
  };
}

/** Returns the plans after each night, and what `readMarket` says then. */
async function runNights(all, way: 'import' | 'sync', form: 'table' | 'JSON', folder: string, readMarket) {
  const org = `${unique()}.example`;
  const bearer = await token({ org });
  const headers = { authorization: `Bearer ${bearer}` };
  const run = async (command, ...args) => {
    const target = ['--url', api, '--token', bearer];
    const result = await runInProcess(command, [...args, ...target], { instance, env: process.env });
    expect(result).toMatchObject({ code: 0 });
  };
  const market = { benchmarkPlans: [{ kind: 'silver', objectIds: [`${org}:declared`] }] };
  const premiums = [{ ratingArea: 10, counties: ['48201'], prices: { 0: 480 } }];
  const silver = {
    planType: 'HMO',
    state: 'TX',
    planYear: 2027,
    market: 'Individual',
    metalLevel: 'Silver',
    ehbShare: 1,
  };
  const declared = {
    ...silver,
    objectId: `${org}:declared`,
    planCostShares: { deductible: 0, copay: 0 },
    premiums,
  };
  await call('POST', '/v1/plans', { headers, body: declared });
  await call('PATCH', '/v1/markets/TX/2027', { headers, body: market });
  return await Array.fromAsync(all, async (plans) => {
    let paths = await Array.fromAsync(Object.entries(toTables(plans)), async ([name, text]) => {
      await Bun.write(join(folder, org, name), text);
      return join(folder, org, name);
    });
    if (form === 'JSON') {
      await run(importPlans, ...paths, '--out', join(folder, org, 'plans.ndjson'));
      paths = [join(folder, org, 'plans.ndjson')];
    }
    if (way === 'import') await run(importPlans, ...paths, '--replace');
    else await run(sync, ...paths, '--source', 'catalog', '--max-change', '10');
    const text = (await (await call('GET', '/v1/exports', { headers })).text()).replaceAll(org, 'org');
    // The label of a sync is the only custom field.
    const stored = Bun.JSONL.parse(text).map(({ creationDate: _date, custom: _label, ...plan }) => [
      plan.objectId,
      plan,
    ]);
    return { market: await readMarket(headers, org), plans: Object.fromEntries(stored) };
  });
}

/**
 * Checks that all four ways give equal stores, for random plans.
 *
 * @param readMarket takes the headers and the name of an organization, and returns what else must be equal
 * @param expectMarket takes that result and the plans of the second night
 */
export async function expectEqualStores(readMarket, expectMarket): Promise<void> {
  const folder = makeFolder();
  const isEqual = fc.asyncProperty(nights, async (all) => {
    const ways = [
      ['import', 'table'],
      ['import', 'JSON'],
      ['sync', 'table'],
      ['sync', 'JSON'],
    ];
    const [expected, ...others] = await Promise.all(
      ways.map(([way, form]) => runNights(all, way, form, folder, readMarket)),
    );
    expectMarket(expected[1].market, all[1]);
    expect(Object.keys(expected[1].plans)).toHaveLength(all[1].length + 1);
    expect(others).toEqual([expected, expected, expected]);
  });
  await fc.assert(isEqual, {
    numRuns: process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 40 : 5,
    endOnFailure: true,
  });
}
