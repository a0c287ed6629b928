import { expect, test } from 'bun:test';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { makeFolder } from '../../../test/support/at-end.ts';
import { readEnd } from '../../../test/support/command.ts';
import { makeMarketFiles } from '../../test/fixtures/market-files.ts';
import { FileServer } from './file-server.fixture.ts';

const has = expect.stringContaining;
const unchecked = 'the plans cannot be checked against the landscape file';
const landscape = 'individual_market_medical.zip';

/** Serves the federal files of one plan in Harris County, without the landscape file. */
async function start(ratingAreas: readonly number[]) {
  const [folder, server, files] = [makeFolder(), await FileServer.start(), makeMarketFiles([400])];
  const serve = (name: string, ...rows: string[]) =>
    server.publish(name, zipSync({ 'file.csv': Buffer.from(rows.join('\n')) }));
  serve('plan-attributes-puf.zip', files['plans.csv']);
  serve('service-area-puf.zip', files['service-areas.csv']);
  serve(
    'benefits-and-cost-sharing-puf.zip',
    'PlanId,BenefitName,IsCovered,CopayInnTier1,CoinsInnTier1',
    '99901TX0010001-01,Specialist Visit,Covered,$30.00,Not Applicable',
  );
  serve(
    'rate-puf.zip',
    'BusinessYear,StateCode,PlanId,RatingAreaId,Age,IndividualRate',
    ...ratingAreas.map((area) => `2027,TX,99901TX0010001,Rating Area ${area},0 and over,400`),
  );
  const site = join(folder, 'site');
  const options = ['--publish', site, '--base-url', server.url, '--folder', folder];
  const run = (state = 'TX') =>
    readEnd(
      Bun.spawn([process.execPath, 'cli/main.ts', 'fetch', '2027', '--state', state, ...options], {
        stderr: 'pipe',
      }),
    );
  return { server, serve, site, run };
}

test('without the landscape file, a state with one rating area is published unchecked', async () => {
  const { run } = await start([1]);
  expect(await run()).toMatchObject({ code: 0, errors: has(unchecked), output: has('TX 2027: 1 plan') });
});

test('a state with several rating areas needs the landscape file, or an earlier copy of it', async () => {
  const { server, serve, site, run } = await start([1, 2]);
  const { code, errors } = await run();
  const message = errors.slice(errors.indexOf('has several rating areas in TX'));
  expect(message).toContain(`${server.url}/${landscape} (to use a different URL: --landscape-url URL)`);
  expect(message).toContain(`publish ${site} ${landscape} `);
  expect([code, existsSync(join(site, 'index.html'))]).toEqual([1, false]);

  serve(
    landscape,
    'State Code,FIPS County Code,Plan ID (Standard Component),Rating Area',
    'TX,48201,99901TX0010001,Rating Area 2',
  );
  expect(await run()).toMatchObject({ code: 0, errors: expect.not.stringContaining(unchecked) });
  expect(existsSync(join(site, 'index.html'))).toBe(true);
  server.files.delete(landscape);
  expect(await run()).toMatchObject({ code: 0, errors: has('Using the copy from an earlier run') });
});

test.each([
  ['GA', 'https://georgiaaccess.gov/public-use-files/'],
  ['PA', 'fetch 2026 or ask the exchange for its files'],
])('while CMS has no files for %s, the error names another source', async (state, source) => {
  const { run } = await start([1]);
  expect(await run(state)).toMatchObject({ code: 1, errors: has(source) });
});
