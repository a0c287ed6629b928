/** Performs what the manual tells the operator of a systemd installation to do, with processes in place of units. */
import { expect, test } from 'bun:test';
import { atEnd } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import { send } from '../support/indices.ts';
import { startPlanbase } from '../support/own-planbase.ts';
import { rabbitmqctl } from '../support/rabbitmqctl.ts';
import { manage } from '../support/vhost.ts';

const planbase = await startPlanbase({ INDEX_SHARDS: '1' });
const { names, roles, vhost } = planbase;
const user = names.scope;
atEnd(() => manage('DELETE', `users/${user}`));

async function restart(role, env: Record<string, string>) {
  await roles[role].stop();
  await planbase.replace(role, env);
}

test("the guide's RabbitMQ user can check the queues, and its password can be changed", async () => {
  const guide = await Bun.file('docs/operate/systemd.md').text();
  for (const [, command, rest] of guide.matchAll(/^rabbitmqctl (\w+) planbase (.*)$/gm)) {
    const where = command === 'set_permissions' ? ['-p', vhost] : [];
    await rabbitmqctl(command, ...where, user, ...rest.replaceAll("'", '').split(' '));
  }
  const signIn = (url, password) => Object.assign(new URL(url), { username: user, password }).href;
  async function askDoctor(password: string) {
    const management = signIn(process.env['RABBITMQ_MANAGEMENT_URL'], password);
    const env = { ...planbase.settings, RABBITMQ_URL: signIn(planbase.rabbitmqUrl, password) };
    const { lines } = await runCommand(['doctor', '--json', '--rabbitmq-management', management], env);
    return lines.map((line) => JSON.parse(line)).filter(({ part }) => part === 'rabbitmq');
  }
  expect(await askDoctor('PASSWORD')).toEqual([]);

  await rabbitmqctl('change_password', user, 'NEW');
  const refused = { problem: expect.stringContaining('refuses the user or password') };
  expect(await askDoctor('PASSWORD')).toMatchObject([refused, refused]);
  for (const role of Object.keys(roles))
    await restart(role, { RABBITMQ_URL: signIn(planbase.rabbitmqUrl, 'NEW') });
  const plans = await planbase.createNew(1);
  await planbase.untilAnnounced();
  await planbase.expectProjected(plans);
}, 600_000);

test('a rebuild applies INDEX_SHARDS once the search consumers have been restarted', async () => {
  const plans = await planbase.createNew(1);
  await restart('search-consumer', { INDEX_SHARDS: '2' });
  expect(await planbase.run('rebuild')).toMatchObject({ code: 0 });
  const indices = Object.values(await send('GET', `/${names.plans}/_settings`));
  expect(indices).toMatchObject([{ settings: { index: { number_of_shards: '2' } } }]);
  await planbase.expectProjected(plans);
}, 600_000);
