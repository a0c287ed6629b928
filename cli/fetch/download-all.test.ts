import { expect, spyOn, test } from 'bun:test';
import { basename } from 'node:path';
import { zipSync } from 'fflate';
import { makeFolder } from '../../test/support/at-end.ts';
import { downloadAll } from './download-all.ts';
import { FileServer } from './file-server.fixture.ts';
import { listDrugSources } from './sources.ts';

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
