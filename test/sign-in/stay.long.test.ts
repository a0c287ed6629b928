import { expect, test } from 'bun:test';
import { readEnd } from '../support/command.ts';
import { openWorkplace, saveCopay } from './people.ts';

const { realm, planbase, browser, start, logIn, asJob, newPlan, storePlan, signIn } = await openWorkplace({
  accessTokenLifespan: 30,
  eventsEnabled: true,
});

/** Three minutes in all. Some pauses outlast a token. */
const pausesS = [16, 32, 4, 16, 32, 16, 16, 32, 16];

test('with tokens of 30 seconds, tabs and commands work for three minutes without asking again', async () => {
  const plans = [await storePlan(), await storePlan(), await storePlan()];
  const first = await signIn('ann', plans[0].sheet);
  await first.getByText('Ann Example').waitFor();
  // Like a duplicated tab, it gets a copy of the first one's storage.
  const [copy] = await Promise.all([
    first.waitForEvent('popup'),
    first.evaluate(`void open('${plans[1].sheet}')`),
  ]);
  const separate = await browser.context.newPage();
  await separate.goto(plans[2].sheet);
  const printed = await logIn(async () => {});
  const commands = [start('import', '-'), start('import', '-')];
  const ends = Promise.all(commands.map(readEnd));

  const imported = [];
  for (const [round, pauseS] of pausesS.entries()) {
    await Bun.sleep(pauseS * 1_000);
    for (const { stdin } of commands) {
      imported.push(newPlan());
      stdin.write(`${JSON.stringify(imported.at(-1))}\n`);
      await stdin.flush();
    }
    const saves = [first, copy, separate].map(async (tab, index) => {
      await saveCopay(tab, 70 + round);
      await tab.getByText('Saved.').waitFor();
      expect(await plans[index].readCopay()).toBe(70 + round);
    });
    await Promise.all(saves);
  }
  for (const { stdin } of commands) stdin.end();
  expect(await ends).toMatchObject([{ code: 0 }, { code: 0 }]);
  for (const { objectId } of imported) expect((await asJob('GET', `/v1/plans/${objectId}`)).status).toBe(200);
  expect(await realm.admin<object[]>('GET', '/events?type=REFRESH_TOKEN_ERROR')).toEqual([]);

  const logs = Object.values(planbase.roles).map((role) => role.log());
  const links = browser.requests.map((request) => request.url());
  expect(JSON.stringify([printed, await ends, logs, links, browser.problems])).not.toMatch(/eyJ[\w-]+\.eyJ/);
}, 480_000);
