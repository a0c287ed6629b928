import { expect, setDefaultTimeout, test } from 'bun:test';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { org } from '../../../test/clients/faults/servers.ts';
import { openSite } from '../../../test/clients/faults/site.ts';
import { expectSameTarget, seeds } from '../../../test/clients/faults/trial.ts';
import { FileServer } from '../../cli/fetch/file-server.fixture.ts';
import { marketFiles, planCount } from './cms-market.ts';

setDefaultTimeout(180_000 * seeds.length);

const site = await openSite();
const { servers, folder } = site;

test('fetch stores and declares the whole market, also if a download breaks off', async () => {
  const cms = await FileServer.start();
  for (const [name, text] of Object.entries(marketFiles))
    cms.publish(`${name}.zip`, zipSync({ 'table.csv': Buffer.from(text) }));
  cms.publish(
    'tab20_zcta520_county20_natl.txt',
    'GEOID_ZCTA5_20|GEOID_COUNTY_20|AREALAND_PART\n77004|48201|1000\n',
  );
  const downloads = join(folder, 'downloads');
  const { plans } = await expectSameTarget(site, {
    async reset(seed) {
      rmSync(downloads, { recursive: true, force: true });
      if (seed !== undefined) cms.faults.push({ breaksAfter: 1 + (seed % 50) });
      await servers.empty();
    },
    run: () =>
      site.planbase(
        'fetch',
        '2027',
        '--state',
        'TX',
        '--base-url',
        cms.url,
        '--folder',
        downloads,
        '--org',
        org,
      ),
    readTarget: site.readStore,
  });
  expect(plans).toHaveLength(planCount);
});
