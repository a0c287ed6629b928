/** The script that publishes a version, with stand-ins for the programs that would reach the registry. */
import { expect, test } from 'bun:test';
import { chmodSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';

const programs = {
  curl: `case "$*" in
    */token*) [ "$IMAGE" != denied ] ;;
    */v2/acme/planbase/manifests/1.2.3) echo "$IMAGE" ;;
    */v2/acme/charts/planbase/manifests/1.2.3) echo "$CHART" ;;
  esac`,
  jq: 'cat',
  docker: 'echo "docker $*"',
  helm: 'echo "helm $*"; if [ "$1" = package ]; then cat "$2/values.yaml" "$2/linked"; fi',
};

/** `image` and `chart` are the registry's statuses for their manifests. */
async function publish({ image = '404', chart = '404', version = '1.2.3', repository = 'planbase' }) {
  const folder = makeFolder();
  await Bun.write(join(folder, 'charts/planbase/values.yaml'), `image:\n  repository: ${repository}\n`);
  await Bun.write(join(folder, 'outside'), '');
  symlinkSync('../../outside', join(folder, 'charts/planbase/linked'));
  for (const [name, script] of Object.entries(programs)) {
    await Bun.write(join(folder, name), `#!/bin/sh\n${script}\n`);
    chmodSync(join(folder, name), 0o755);
  }
  const env = {
    PATH: `${folder}:${process.env['PATH']}`,
    IMAGE: image,
    CHART: chart,
    GH_TOKEN: 'token',
    GITHUB_ACTOR: 'developer',
    GITHUB_REPOSITORY_OWNER: 'Acme',
    GITHUB_REPOSITORY: 'Acme/planbase',
    GITHUB_SERVER_URL: 'https://github.example',
    GITHUB_SHA: 'abc',
  };
  const ended = await readEnd(
    Bun.spawn([resolve('.github/publish.sh'), version], {
      cwd: folder,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
    }),
  );
  return {
    ...ended,
    pushed: [...ended.output.matchAll(/(?:--push --tag|^helm push.*) (\S+)/gm)].map(([, to]) => to),
  };
}

const [image, chart] = ['ghcr.io/acme/planbase:1.2.3', 'oci://ghcr.io/acme/charts'];

test('a new version gets an image, and then a chart that names it', async () => {
  const { code, pushed, output } = await publish({});
  expect([code, pushed]).toEqual([0, [image, chart]]);
  expect(output).toContain('\n  repository: ghcr.io/acme/planbase\n');
  expect(output).toContain('--platform linux/amd64,linux/arm64');
  expect(output).toContain('--version 1.2.3 --app-version 1.2.3');
});

test("the image's packages are the same on every processor, as the Dockerfile assumes", async () => {
  const { packages } = await Bun.file('package-lock.json').json();
  const isInImage = (path: string) => path !== '' && !packages[path].dev && !packages[path].optional;
  const native = Object.keys(packages)
    .filter(isInImage)
    .filter((path) => packages[path].cpu || [...new Bun.Glob('**/*.node').scanSync(path)].length > 0);
  expect(native).toEqual([]);
});

test('a repeated run publishes only what is missing', async () => {
  expect(await publish({ image: '200' })).toMatchObject({ code: 0, pushed: [chart] });
  expect(await publish({ image: '200', chart: '200' })).toMatchObject({ code: 0, pushed: [] });
});

test.each([
  [{ image: '503' }, 'returned 503'],
  [{ image: '200', chart: '403' }, 'returned 403'],
  [{ image: 'denied' }, 'gave no token'],
  [{ version: '1.2.3+4' }, 'cannot be published'],
  [{ repository: 'other' }, 'must have the line'],
])('nothing is published with %j', async (given, message) => {
  expect(await publish(given)).toMatchObject({
    code: 1,
    pushed: [],
    errors: expect.stringContaining(message),
  });
});
