import { expect, test } from 'bun:test';
import { openStore } from '../../../test/plan-search/remembered/open-store.ts';
import { toUsualKey } from '../../../test/support/usual-key.ts';

const { engines, consumer, ours, ask } = await openStore();

await engines.put(ours.plan('first', { planName: 'Cedar' }));
await consumer.index(toUsualKey(`${ours.org}:first`, ours.org));

test('a list with prices is never kept', async () => {
  for (const query of ['county=48201&age=40', 'q=plans+in+houston+texas&include=reading'])
    for (let count = 0; count < 3; count++)
      expect((await ask(ours.headers, [`/v1/plans?${query}`])).cacheStatus).toMatch(/fwd=(miss|bypass)$/);
});
