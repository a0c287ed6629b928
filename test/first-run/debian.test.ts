/** Follows the README on a minimal Debian, which downloads everything as a new user's does. */
import { expect, test } from 'bun:test';
import { readmePackages } from '../../workshop/tools/debian.ts';
import { readExamples, toPattern } from '../tutorial/examples.ts';
import { apiPort, password, startMachine } from './machine.ts';

const readme = (await Bun.file('README.md').text()).replaceAll(':17480', `:${apiPort}`);
const listServices = 'ls -d /etc/systemd/system/*.wants/* /etc/rc2.d/S* /usr/sbin/policy-rc.d';

test.each([12, 13])('an ordinary user of Debian %d follows the README', async (release) => {
  expect(readme).toContain(`\`sudo apt-get install ${readmePackages.join(' ')}\``);
  await using machine = await startMachine(process.env[`DEBIAN_${release}_ROOT`]);
  const { output: services } = await machine.run(listServices);

  const errors = expect.stringMatching(
    /Missing: redis-server, rabbitmq-server, java, mvn\..*\n {2}sudo sh '/s,
  );
  expect(await machine.run('./dev up')).toMatchObject({ code: 1, errors });
  for (const [keys, code] of [
    ['n\n', 1],
    ['\x03', 130],
  ]) {
    const declined = machine.type('./dev up');
    await declined.answer('[Y/n]', keys);
    expect(await declined.end()).toBe(code);
  }

  const up = machine.type('./dev up');
  await up.answer('[Y/n]', '\n');
  await up.answer('password for reader', `${password}\n`);
  await up.answer('Following the logs');
  for (const example of readExamples(readme))
    expect((await machine.run(`exec 2>&1\n${example.commands}`)).output).toMatch(toPattern(example));
  await up.answer('Ctrl-C', '\x03');
  expect(await up.end()).toBe(0);

  expect((await machine.run(listServices)).output).toBe(services);
  expect((await machine.run('cat /proc/[0-9]*/comm')).output).not.toMatch(/beam|epmd|redis|java/);
});
