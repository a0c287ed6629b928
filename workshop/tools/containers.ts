import { join } from 'node:path';
import { installPrograms } from '../../local/install.ts';
import { runCommand } from '../../local/run-command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { cachedTool } from './tool.ts';

/** Debian release with Docker 26, RabbitMQ 4 and Redis 8; the machine's own release may be older. */
const release = 'trixie';
const packages = [
  // Docker Engine and what it runs on.
  'docker.io',
  'docker-cli',
  'docker-buildx',
  'docker-compose',
  'iptables',
  'iproute2',
  'ca-certificates',
  // Programs of the images.
  'redis-server',
  'rabbitmq-server',
  'nginx-light',
  'prometheus',
  'openjdk-21-jre-headless',
  'curl',
  'procps',
  'wget',
];
/** Creates the folder of manual pages, which Java's installation requires and the options exclude. */
const hook = 'mkdir -p "$1/usr/share/man/man1"';

/**
 * A root file system of Debian with Docker Engine and the programs of all images that the suite `containers` runs.
 * CONTAINERS_ROOT is its tar file. Nothing of it is installed on the machine.
 */
export const containers = cachedTool({
  name: 'containers',
  lockFiles: [import.meta.path],
  variable: 'CONTAINERS_ROOT',
  path: 'root.tar',
  async fill(folder, { print, signal }) {
    await installPrograms(['mmdebstrap'], print);
    const options = [
      '--variant=minbase',
      `--include=${packages.join(',')}`,
      `--essential-hook=${hook}`,
      ...['doc', 'man', 'locale'].map((name) => `--dpkgopt=path-exclude=/usr/share/${name}/*`),
    ];
    const source = `deb ${await findMirror(signal)} ${release} main`;
    await runCommand(['mmdebstrap', ...options, release, join(folder, 'root.tar'), source], { signal });
  },
});

/** Returns the Debian mirror that the machine uses. */
async function findMirror(signal: AbortSignal): Promise<string> {
  const format = ['--format', '$(ORIGIN) $(REPO_URI)', 'Created-By: Packages'];
  const listed = await runCommand(['apt-get', 'indextargets', ...format], { signal });
  const [, uri] = /^Debian (\S+\/debian\/?)$/m.exec(listed) ?? [];
  if (uri === undefined) throw new ExplainedError('This machine has no mirror of Debian in its apt sources.');
  return uri;
}
