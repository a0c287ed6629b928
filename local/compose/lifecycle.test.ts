import { expect, test } from 'bun:test';
import { runWithPrograms } from '../programs.fixture.ts';

const toContainer = (service: string, restarts: number) => ({
  Name: `/planbase-dev-00000000-compose-${service}-1`,
  RestartCount: restarts,
  Config: { Labels: { 'com.docker.compose.service': service } },
  State: { Status: 'running' },
  HostConfig: { PortBindings: null },
});

test('a failed start names the container that died, and shows its log', async () => {
  const docker = `case "$*" in
    *--wait) exit 1;;
    ps*) echo an-id;;
    inspect*) echo '${JSON.stringify([toContainer('es01', 0), toContainer('es02', 2)])}';;
    logs*) echo "the log of $4";;
  esac`;
  const script = `import { startCompose } from './compose/lifecycle.ts';
    await startCompose({ instance, env: process.env, print: console.error }).catch(({ message }) => console.log(message));`;
  const { output, errors } = await runWithPrograms({ docker }, script);
  expect(output).toContain('docker compose up failed');
  expect(errors).toMatch(/the log of \S+es02-1\nes02 exited while starting.*memory/);
  expect(errors).not.toContain('es01');
}, 60_000);

test.if(process.platform === 'linux').each([
  { start: 'a first start whose engine fails', hasVolume: false, services: ['es01'], isTakenBack: true },
  { start: 'a start with an earlier volume', hasVolume: true, services: ['es01'], isTakenBack: false },
  {
    start: 'a first start whose API has run',
    hasVolume: false,
    services: ['es01', 'api'],
    isTakenBack: false,
  },
])(
  '$start has its volume removed: $isTakenBack',
  async ({ hasVolume, services, isTakenBack }) => {
    // The folder of the programs is that of the instance, too.
    const docker = `read -r volume < "$PATH/volume"
    case "$*" in
      *--wait) : > "$PATH/created"; exit 1;;
      'volume ls'*) echo unrelated; if ${hasVolume} || [ -e "$PATH/created" ]; then echo "$volume"; fi;;
      "volume rm $volume") : > "$PATH/removed";;
      ps*) echo an-id;;
      inspect*) echo '${JSON.stringify(services.map((service) => toContainer(service, 0)))}';;
    esac`;
    const script = `import { startCompose } from './compose/lifecycle.ts';
      import { projectName } from './compose/project.ts';
      import { usesCompose } from './engines/engine-kind.ts';
      await Bun.write(instance.folder + '/volume', projectName(instance) + '_redis');
      const { message } = await startCompose({ instance, env: process.env, print() {} }).catch((error) => error);
      const isRemoved = await Bun.file(instance.folder + '/removed').exists();
      const namesPackages = message.endsWith(' up --engines packages');
      console.log(JSON.stringify({ isRemoved, namesPackages, mayChoose: !usesCompose(instance) }));`;
    const { output } = await runWithPrograms({ docker }, script);
    expect(JSON.parse(output)).toEqual({
      isRemoved: isTakenBack,
      namesPackages: isTakenBack,
      mayChoose: isTakenBack,
    });
  },
  60_000,
);
