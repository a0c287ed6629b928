/** An operator upgrades the chart from 2.0.0 under load, and takes both ways back, as the manual says. */
import { test } from 'bun:test';
import { join } from 'node:path';
import { runCommand } from '../../local/run-command.ts';
import { makeFolder } from '../support/at-end.ts';
import { readCommand, readSection } from '../support/manual.ts';
import { token } from '../support/planbase.ts';
import { previousRelease, upgradeAndGoBack } from '../upgrade/there-and-back.ts';
import { isInClone, unpack, unpackService } from '../upgrade/unpack-service.ts';
import { deleteStore } from '../upgrade/way-back.ts';
import { prepareRelease } from './prepare-release.ts';

test.skipIf(!isInClone(previousRelease))(
  'no request fails while 2.0.0 is upgraded and comes back at once, and it also comes back from the backup',
  async () => {
    const released = makeFolder();
    await unpackService(previousRelease, released);
    await unpack(previousRelease, released, ['charts', 'compose/observability']);
    const { stack, password, node, values, release, helm, runCronJob } = await prepareRelease({
      'planbase:released': released,
    });
    // The API has the chart's own number of pods, and its own time to drain.
    const current = { ...values, api: {} };
    function installReleased(...options: string[]) {
      const args = [
        'upgrade',
        '--install',
        ...release.with(1, join(released, 'charts/planbase')),
        ...options,
      ];
      return helm(args, { ...current, image: { ...values.image, tag: 'released' } });
    }
    const readArguments = (words: string) => JSON.parse(readCommand('kubernetes', 'Upgrade', words));
    let revision = '';

    await installReleased();
    await upgradeAndGoBack({
      names: stack.names,
      statusesOfRestart: [],
      run: (command) => runCommand(command, {}),
      findUrl: () => node.resolve('http://planbase-api'),
      findToken: (org) => token({ org }),
      askRedis: async (command, ...args) => String((await stack.redis.store.redis.call(command, args)) ?? ''),
      runCommand: (...args) => runCronJob('backup', args),
      verify: async () => void (await helm(['test', 'planbase'])),

      async upgrade() {
        const { output } = await helm(['upgrade', '--install', ...release], current);
        [, revision] = /^REVISION: (\d+)/m.exec(output);
      },

      async checkWayBack() {
        const inNewFolder = (args: string[]) => args.with(1, `${args[1]}-${revision}`);
        await runCronJob('backup', inNewFolder(readArguments('"backup"')));
        await runCronJob('backup', inNewFolder(readArguments('"--check"')), 'planbase:released');
      },

      async goBackAtOnce() {
        await helm(readCommand('kubernetes', 'Upgrade', 'helm rollback').split(' ').slice(1));
      },

      async goBackByBackup() {
        const scaleToZero = readSection('kubernetes', 'Back up and restore').match(/(?<=`)--set [^`]+/g);
        await installReleased(...scaleToZero.join(' ').split(' '));
        await node.untilAllHaveEnded();
        await deleteStore(stack, `redis://default:${password}@${new URL(stack.redis.url).host}`);
        await runCronJob('backup', ['restore', `/backup/before-revision-${revision}`]);
        await installReleased();
      },
    });
  },
);
