import { expect, test } from 'bun:test';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { elasticsearch, until } from '../support/planbase.ts';
import { startApi } from '../support/role.ts';
import { openStack } from '../support/stack.ts';
import { openOrg, put, undo } from '../support/transactions.ts';
import { isInClone, unpackService } from './unpack-service.ts';

const commit = '5d26b2ef';

test.skipIf(!isInClone(commit))(
  "the processes of 1.0.0 index, record, and serve a newer API's transactions",
  async () => {
    const folder = makeFolder();
    await unpackService(commit, folder);
    const stack = await openStack({}, folder);
    atEnd(stack.stop);
    const [released] = await Promise.all(
      ['api', 'relay', 'search-consumer', 'history-consumer'].map((role) => stack.start(role)),
    );
    const { authorized, transact, get, newPlan } = await openOrg((await startApi(stack.settings)).url);
    await until('the history can store change sets', 120_000, async () =>
      (await (await fetch(`${elasticsearch}/${stack.names.history}/_mapping`)).text()).includes('changeSet'),
    );
    const countListed = async ({ headers }) => {
      const current = { ...authorized, 'change-token': headers.get('change-token') };
      return (await (await fetch(`${released.url}/v1/plans`, { headers: current })).json()).items.length;
    };
    const waiting = { headers: { prefer: 'wait=30' } };
    const written = await transact([put(newPlan()), put(newPlan())], waiting);
    expect(await countListed(written)).toBe(2);
    const { items } = await get(`/v1/revisions?changeSet=${written.changeSet}`);
    expect(await countListed(await transact(items.map(undo), waiting))).toBe(0);
  },
);
