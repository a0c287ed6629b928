import { expect, setDefaultTimeout, test } from 'bun:test';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { planNumber, unique } from '../../support/plans.ts';
import { until } from '../../support/until.ts';
import { readPath, respond } from './gateway.ts';
import { planCount, writeMarket } from './market.ts';
import { makePlans, openSite, toLines } from './site.ts';
import { expectSameTarget, seeds } from './trial.ts';

setDefaultTimeout(180_000 * seeds.length);

const site = await openSite();
const { servers, gateway, folder } = site;

test('plans that a full store refuses are sent again', async () => {
  const plans = makePlans(20);
  const file = join(folder, 'plans.ndjson');
  await Bun.write(file, toLines(plans));
  // A nearly full store still answers for the plans that it has.
  await site.store(plans.slice(10));
  // Keeps the share in use steady.
  await servers.callRedis('setrange', 'ballast', '50000000', '.');
  await servers.fillRedis(0.95);
  await until('the API has noticed', 20_000, async () => {
    const probe = { method: 'POST', body: toLines([planNumber(unique())]) };
    const response = await site.call('/v1/imports', probe, await servers.issuer.sign());
    return (await response.text()).includes('almost full');
  });
  let wasRefused = false;
  gateway.before = ({ bytes }) => {
    wasRefused ||= bytes.includes('almost full');
    return bytes.includes('almost full') && servers.freeRedis();
  };
  const { code } = await site.planbase('import', file);
  expect([wasRefused, code, (await site.readPlans()).length]).toEqual([true, 0, plans.length]);
});

/** Copies the CSV files of a folder, because an import writes its reports next to them. */
function copyMarket(source: string): string[] {
  const cwd = join(folder, 'market');
  cpSync(source, cwd, { recursive: true });
  return [...new Bun.Glob('*.csv').scanSync({ cwd, absolute: true })].sort();
}

const given = process.env['PLANBASE_TEST_MARKET'];
const files = given === undefined ? await writeMarket(folder) : copyMarket(given);

test('a market is stored whole and declared, or the import fails and the next one completes it', async () => {
  const { plans, markets } = await expectSameTarget(site, {
    reset: servers.empty,
    run: () => site.planbase('import', ...files),
    readTarget: site.readStore,
  });
  if (given === undefined) expect(plans).toHaveLength(planCount);
  else console.log(`Each run ended with ${plans.length} plans in ${Object.keys(markets).join(', ')}.`);
  for (const market of Object.values(markets)) expect(market.benchmarkPlans).not.toBeEmpty();
});

test('an import that has to give up says so, and the next one completes the market', async () => {
  const run = () => site.planbase('import', ...files);
  await servers.empty();
  await run();
  const expected = await site.readStore();
  await servers.empty();
  let isBroken = false;
  gateway.before = (piece) => {
    if (isBroken) return readPath(piece) === undefined ? piece.client.destroy() : respond(piece, 500);
    isBroken = piece.bytes.includes('"outcome":"created"');
    return undefined;
  };
  expect(await run()).toMatchObject({ code: 1 });
  gateway.before = undefined;
  expect(await run()).toMatchObject({ code: 0 });
  expect(await site.readStore()).toEqual(expected);
});
