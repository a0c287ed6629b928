/*
 * An operator upgrades from 2.0.0 under load, and takes both ways back, with the manual's own commands. Git checks out
 * each version over the operator's `.env`. The engines' stand-ins stay the same, so RabbitMQ's own upgrade is left out.
 */
import { afterAll, expect, test } from 'bun:test';
import { join } from 'node:path';
import { runCommand } from '../../local/run-command.ts';
import { Names } from '../../src/names.ts';
import { makeFolder } from '../support/at-end.ts';
import { readBlock, readCommand } from '../support/manual.ts';
import { previousRelease, upgradeAndGoBack } from '../upgrade/there-and-back.ts';
import { isInClone } from '../upgrade/unpack-service.ts';
import { type Engine, startEngine } from './engine.ts';
import { api, prepareInstallation, standIns, tar } from './installation.ts';
import { variables } from './stack.ts';

let engine: Engine;
afterAll(() => engine?.stop());

/** Gives the project in a folder a history, which ends with this working tree as `origin/main`. Returns its `git`. */
async function addHistory(folder: string) {
  const history = makeFolder();
  await runCommand(['git', 'clone', '--quiet', '--bare', '--shared', '.', history], {});
  function git(commands: string, tree = folder) {
    const env = { GIT_DIR: history, GIT_WORK_TREE: tree };
    // Other permissions than those of `placeClone` would keep Docker from using its cache.
    return runCommand(['bash', '-ec', `umask 027; ${commands}`], { cwd: tree, env, failure: commands });
  }
  await git(
    `git read-tree HEAD
    git add --all
    commit=$(git -c user.name=test -c user.email=test@example.com commit-tree -p HEAD -m next "$(git write-tree)")
    git update-ref refs/remotes/origin/main "$commit"
    git update-ref --no-deref HEAD "$commit"`,
    process.cwd(),
  );
  return git;
}

test.skipIf(!isInClone(previousRelease))(
  '2.0.0 is upgraded and comes back at once with only a restart each, and it also comes back from the backup',
  async () => {
    engine = await startEngine(tar);
    const git = await addHistory(join(engine.root, 'planbase'));
    const files = `es-cluster.yml:compose.yml:dev-issuer.yml:${standIns}`;
    const site = await prepareInstallation(engine, { COMPOSE_FILE: files }, previousRelease);
    const readWayBack = (words: string) => readBlock('upgrade', 'Go back by the backup', words);

    async function checkOut(commit: string): Promise<void> {
      await git(
        readBlock('upgrade', 'Check out a version', 'newest release')
          .replace('git fetch', '')
          .replace('origin/main', commit),
      );
      expect(await git('git diff --name-only --diff-filter=U'), 'conflicts').toBe('');
    }
    async function checkOutReleased(): Promise<void> {
      await checkOut(previousRelease);
      const [name, value] = readCommand('upgrade', 'RabbitMQ 4.2 to 4.3', 'RABBITMQ_VERSION').split('=');
      site.set({ [name]: value });
    }
    async function replaceProcesses(): Promise<void> {
      await site.shell(readBlock('upgrade', 'Upgrade with Compose', 'Then run this'));
    }
    async function backUp(folder: string): Promise<void> {
      const createFolder = readCommand('compose', '4. Back up', 'install').replace('sudo ', '');
      const [, daily] = readBlock('compose', '4. Back up', 'run its command').split(' root ');
      await site.shell(`rm -rf ${folder}; ${createFolder}; ${daily}`.replaceAll('/backups/planbase', folder));
    }

    await checkOut(previousRelease);
    // The manual advises this version of Redis, whose line in `.env` is close to those that the upgrade changes.
    const [, redisVersion] = readCommand('compose', '2. Start it', 'REDIS_VERSION').split('=');
    site.set({ REDIS_VERSION: redisVersion });
    await site.shell(`
      docker tag redis:${variables.REDIS_VERSION} redis:${redisVersion}
      docker tag rabbitmq:${variables.RABBITMQ_VERSION}-management rabbitmq:4.2-management
      ln -s /planbase /opt/planbase
      docker compose up -d --build --wait`);

    const runCli = (...args: string[]) => site.shell(`docker compose run --rm cli ${args.join(' ')}`);
    await upgradeAndGoBack({
      names: new Names(),
      statusesOfRestart: [0, 502, 503, 504],
      run: engine.runOutside,
      findUrl: async () => api,
      findToken: site.findToken,
      askRedis: (...command) => site.ask('redis', command.join(' ')),
      runCommand: runCli,
      verify: async () => void (await runCli('verify')),

      async upgrade() {
        await backUp('/backups/before-upgrade');
        await checkOut('origin/main');
        await replaceProcesses();
      },

      async checkWayBack() {
        await backUp('/backups/check');
        await checkOutReleased();
        await site.shell(readWayBack('**With Compose,**').replace('before-upgrade', 'check'));
      },

      goBackAtOnce: replaceProcesses,

      async goBackByBackup() {
        await site.shell(readWayBack('**With Compose,**'));
        await site.shell(readWayBack('Only if that succeeds'));
      },
    });
  },
);
