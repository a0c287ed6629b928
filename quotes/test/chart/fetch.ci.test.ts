import { expect, test } from 'bun:test';
import { prepareRelease } from '../../../test/chart/prepare-release.ts';
import { call } from '../../../test/support/planbase.ts';
import { startCms } from '../published/cms-site.ts';

const { node, values, release, helm, runCronJob } = await prepareRelease();
const cms = await startCms();
cms.serve(2027, { TX: { 11111: 400 } });

async function quote() {
  const base = await node.resolve('http://planbase-api');
  const body = { zipCode: '77004', effectiveDate: '2027-01-01', people: [{ age: 40 }] };
  return (await call('POST', '/v1/quotes', { base, body })).json();
}

test('the scheduled `fetch` leads to a first quote', async () => {
  const args = [2027, '--state', 'TX', '--base-url', `${cms.server.url}/{year}`];
  await helm(['install', ...release], { ...values, fetch: { enabled: true, args } });
  await runCronJob('fetch');
  expect(await quote()).toMatchObject({ items: [{ premium: 400 }] });
}, 240_000);
