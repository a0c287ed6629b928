import { describe, expect, setDefaultTimeout, test } from 'bun:test';
import { hostname } from 'node:os';
import { runWithPrograms } from '../programs.fixture.ts';

setDefaultTimeout(60_000);

const isLinux = process.platform === 'linux';

test.if(isLinux).each([
  [true, 'Docker Desktop', { docker: "echo 'docker-desktop []'" }],
  [true, 'rootless Docker', { docker: `echo '${hostname()} [name=rootless]'` }],
  [false, 'Docker Engine', { docker: `echo '${hostname()} []'` }],
  [false, 'Docker Desktop and apt', { docker: "echo 'docker-desktop []'", 'apt-get': '', sudo: '' }],
])('Compose is chosen: %p, on a Linux with only %s', async (expected, _, programs) => {
  const script = `import { choosesCompose } from './engines/engine-kind.ts';
    console.log(await choosesCompose(instance, new Set()));`;
  expect(await runWithPrograms(programs, script)).toEqual({ code: 0, output: `${expected}\n`, errors: '' });
});

const docker = `case $1 in info) echo '${hostname()} []';; pull) echo "Docker's progress for $2";; esac`;
const java = `echo 'openjdk version "17.0.1"' >&2`;
const apt = { 'apt-get': '', sudo: '' };

/** Provides Elasticsearch on a made-up machine. Returns the stored kind, and what the user has seen. */
async function provide({
  gb = 4,
  isInstalled = true,
  isRoot = false,
  programs = {},
  wanted = '',
  former = '',
}) {
  const script = `
    require('node:os').freemem = () => ${gb}e9;
    process.getuid = () => ${isRoot ? 0 : undefined};
    const { classArchive, elasticsearchHome } = await import('./engines/elasticsearch-home.ts');
    const { provideEngines, readEngineKind, writeEngineKind } = await import('./engines/engine-kind.ts');
    if (${isInstalled}) {
      const jar = elasticsearchHome(instance) + '/lib/some.jar';
      await Bun.write(jar, '');
      await Bun.write(classArchive(instance), '\\0' + jar);
    }
    if ('${former}') writeEngineKind(instance, '${former}');
    const external = new Set(['redis', 'rabbitmq']);
    await provideEngines(instance, { external, kind: '${wanted}' || undefined, print: console.error });
    console.log(readEngineKind(instance));`;
  const { output, errors } = await runWithPrograms({ docker, java, ...programs }, script);
  return { kind: output.trim(), shown: errors };
}

describe.if(isLinux)('with Docker installed', () => {
  test('6 GB of memory are enough for containers, whose download shows its progress', async () => {
    const { kind, shown } = await provide({ gb: 6 });
    expect(shown).toMatch(/Docker's progress for docker.elastic.co.*uses --engines containers/s);
    expect(shown).not.toContain('memory');
    expect(kind).toBe('containers');
  });

  test('with less memory, installed packages are chosen', async () => {
    expect(await provide({ gb: 5.99 })).toEqual({
      kind: 'packages',
      shown:
        'Containers need 6 GB of memory, and 5.9 GB is available. Choosing packages, which need less.\n' +
        'This instance uses --engines packages.\n',
    });
  });

  test.each([
    ['there is no apt', {}],
    ['nobody can be asked about sudo', apt],
  ])('with little memory, containers come with a warning if %s', async (_, programs) => {
    const { kind, shown } = await provide({ isInstalled: false, programs });
    expect(shown).toContain('Warning: Containers need 6 GB of memory, and 4 GB is available.');
    expect(shown).not.toContain('packages');
    expect(kind).toBe('containers');
  });

  test('with little memory, root installs packages, and gets containers if that fails', async () => {
    const sh = 'printf "Get:%s a package\\n" $(/usr/bin/seq 30); exit 1';
    const { shown } = await provide({ isInstalled: false, isRoot: true, programs: { ...apt, sh } });
    expect(shown).toMatch(
      /Installing mvn.*25 files downloaded.*could not install.*containers instead.*Warning/s,
    );
  });

  test('packages are chosen if Docker does not respond', async () => {
    expect(await provide({ gb: 16, programs: { docker: 'exit 1' } })).toMatchObject({ kind: 'packages' });
  });

  test.each(['wanted', 'former'])(
    'little memory does not override containers as the %s kind of engines',
    async (which) => {
      expect(await provide({ [which]: 'containers' })).toMatchObject({ kind: 'containers' });
    },
  );
});
