import { expect, spyOn, test } from 'bun:test';
import { basename } from 'node:path';
import { zipSync } from 'fflate';
import { makeFolder } from '../../../test/support/at-end.ts';
import { makeExchangeTables } from '../../plan-files/cms/state-exchanges.fixture.ts';
import { downloadAll } from './download-all.ts';
import { FileServer } from './file-server.fixture.ts';
import { listDrugSources, listFileSets } from './sources.ts';

test('RxTerms falls back to the newest earlier month, unless its URL is given', async () => {
  const [server, folder] = [await FileServer.start(), makeFolder()];
  using printed = spyOn(process.stderr, 'write').mockReturnValue(true);
  const fetchRelease = async (more = {}) => {
    const values = { drugs: true, 'base-url': server.url, ...more };
    const { rxTerms } = listDrugSources(2027, values, Date.parse('2027-01-20'));
    const byHand = { command: [], options: [] };
    const { signal } = new AbortController();
    const { paths } = await downloadAll({ sources: [rxTerms], schedule: '' }, folder, byHand, signal);
    return paths.map((path) => basename(path));
  };
  expect(await fetchRelease()).toEqual([]);
  const archive = zipSync({ 'RxTerms.txt': Buffer.from('RXCUI') });
  for (const month of ['202610', '202611']) server.publish(`RxTerms${month}.zip`, archive);
  server.publish('RxTerms202612.zip', '<html>Not found</html>');
  expect(await fetchRelease()).toEqual(['RxTerms202611.zip']);
  expect(printed).toHaveBeenLastCalledWith('  Using the earlier release RxTerms202611.zip.\n');
  expect(await fetchRelease({ 'rxterms-url': `${server.url}/other.zip` })).toEqual([]);
  server.publish('RxTerms202701.zip', archive);
  expect(await fetchRelease()).toEqual(['RxTerms202701.zip']);
});

const tables = makeExchangeTables({ state: 'MN', counties: ['27053'] });
const zipCodes = 'GEOID_ZCTA5_20|GEOID_COUNTY_20|AREALAND_PART\n55401|27053|9';

async function startExchange() {
  const [server, folder] = [await FileServer.start(), makeFolder()];
  const [set] = listFileSets(2026, new Set(['MN']), { 'base-url': server.url });
  return async (changed, census = zipCodes) => {
    using _ = spyOn(process.stderr, 'write').mockReturnValue(true);
    const files = Object.entries({ ...tables, ...changed }).map(([name, text]) => [
      name,
      Buffer.from(text, 'latin1'),
    ]);
    server.publish(set.sources[0].name, zipSync(Object.fromEntries(files)));
    server.publish(set.sources[1].name, census);
    return await downloadAll(set, folder, { command: [], options: [] }, new AbortController().signal);
  };
}

test.each([
  ['is not in UTF-8', tables['Networks.csv'].replace('Select', 'Select®')],
  ['missing the column NetworkURL', tables['Networks.csv'].replace('URL', 'LINK')],
  ['the expected columns', tables['Networks.csv'].replace('NETWORK ID', 'KEY')],
  ['a web page', '<html>'],
])("an exchange's networks are left out: %s", async (reason, text) => {
  const { paths, missed } = await (await startExchange())({ 'Networks.csv': text });
  expect(paths.slice(0, -1).map((path) => basename(path))).toEqual(Object.keys(tables).slice(0, -1));
  expect(missed).toMatchObject([
    { source: { option: 'network-url' }, reason: expect.stringContaining(reason) },
  ]);
});

test('a required table is never left out', async () => {
  const { paths, missed } = await (await startExchange())({ 'Benefits.csv': '<html>' });
  expect([paths[0], missed]).toEqual([expect.stringMatching(/\.zip$/), []]);
});

test('an unreadable optional file does not replace the earlier copy', async () => {
  const download = await startExchange();
  await download({});
  const { paths, missed } = await download({}, zipCodes.replace('AREALAND_PART', 'LAND'));
  expect([await Bun.file(paths[1]).text(), missed[0].standIn]).toEqual([zipCodes, paths[1]]);
});
