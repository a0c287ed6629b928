import { expect, test } from 'bun:test';
import { request, untilComplete } from '../../../test/upgrade/checks.ts';
import { releases, unreleased } from '../../../test/upgrade/releases.ts';
import { restore } from '../../../test/upgrade/store.ts';

for (const { name, file } of [...releases, ...unreleased].filter(({ format }) => format >= 3))
  test.concurrent(`a list finds a plan of ${name} by its benefit, with the premium of its rates`, async () => {
    await using store = await restore(file);
    const roles = ['api', 'relay', 'search-consumer', 'history-consumer'] as const;
    const [{ url }] = await Promise.all(roles.map((role) => store.start(role)));
    await request(url, 'POST', '/v1/dead-letter-redrives');
    await untilComplete(store);
    const query = 'planYear=2026&county=48201&age=40&validOn=2026-01-01&service=visit';
    const response = await request(url, 'GET', `/v1/plans?${query}`);
    expect(await response.json()).toMatchObject({ items: [{ objectId: 'has-benefits', premium: 511.46 }] });
  });
