import { Database } from 'bun:sqlite';
import { expect, setDefaultTimeout, test } from 'bun:test';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Follower } from '../../../docs/follower.ts';
import { readEnd } from '../../support/command.ts';
import { planNumber } from '../../support/plans.ts';
import { writeMarket } from './market.ts';
import { openSite, parseLines, summarize } from './site.ts';
import { type Client, expectSameTarget, seeds, shortenExport } from './trial.ts';

setDefaultTimeout(180_000 * seeds.length);

const site = await openSite();
const { servers, gateway, folder } = site;
expect(await site.planbase('import', ...(await writeMarket(folder)))).toMatchObject({ code: 0 });
const plans = await site.readPlans();
const remove = (name: string) => rmSync(join(folder, name), { recursive: true, force: true });

let follower: Follower;
let hasBegun = false;

const clients: Record<string, Client> = {
  export: {
    reset: () => remove('plans.ndjson'),
    run: () => site.planbase('export', '--out', join(folder, 'plans.ndjson')),
    readTarget: async () => summarize(parseLines(await Bun.file(join(folder, 'plans.ndjson')).text())),
  },
  'mirror.py': {
    reset: () => remove('plans.db'),
    run: () => readEnd(site.start('examples/mirror.py')),
    readTarget() {
      using copy = new Database(join(folder, 'plans.db'), { readonly: true });
      return summarize(
        copy
          .query('select plan from plans')
          .all()
          .map(({ plan }) => JSON.parse(plan)),
      );
    },
  },
  'follower.ts': {
    reset() {
      follower = new Follower(gateway.url, servers.token);
      hasBegun = false;
    },
    async run() {
      try {
        if (!hasBegun) await follower.begin();
        hasBegun = true;
        await follower.catchUp();
        return { code: 0 };
      } catch (error) {
        return { code: 1, errors: String(error) };
      }
    },
    readTarget: () => summarize([...follower.plans.values()].map((text) => JSON.parse(text))),
  },
};

test.each(Object.entries(clients))('%s copies all plans', async (_, client) => {
  expect(await expectSameTarget(site, client)).toEqual(summarize(plans));
});

test.each(Object.entries(clients))(
  '%s does not take a shortened export for a whole one',
  async (_, client) => {
    await client.reset();
    shortenExport(site);
    if ((await client.run()).code !== 0) expect(await client.run()).toMatchObject({ code: 0 });
    expect(await client.readTarget()).toEqual(summarize(plans));
  },
);

test('export includes the new state of plans that change before they are read', async () => {
  const changed = [plans[0], plans.at(-1)].map((plan) => ({ ...plan, planName: 'Changed' }));
  // The rest is read after these writes, however much the connection buffers.
  shortenExport(site, async (lines) => {
    await site.store(changed);
    await site.store([planNumber('of-another-organization')], await servers.issuer.sign());
    return lines.findIndex(({ token }) => token !== undefined) + 1;
  });
  expect(await clients.export.run()).toMatchObject({ code: 0 });
  expect(await clients.export.readTarget()).toEqual(summarize(plans.with(-1, changed[1])));
});
