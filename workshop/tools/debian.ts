/** Root file systems of Debian, as tar files. Nothing of them is installed on the machine. */
import { join } from 'node:path';
import { runCommand } from '../../local/run-command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { cachedTool, type Tool } from './tool.ts';

/** What the README has its reader install first. They take minutes, so the cached roots have them already. */
export const readmePackages = ['nodejs', 'npm', 'curl', 'jq'];

const minimal = ['sudo', 'ca-certificates', ...readmePackages];

export const debian12 = debianRoot('debian-12', 'DEBIAN_12_ROOT', 'bookworm', minimal);
export const debian13 = debianRoot('debian-13', 'DEBIAN_13_ROOT', 'trixie', minimal);

/** For the suite `containers`. This release has Docker 26, RabbitMQ 4 and Redis 8. */
export const containers = debianRoot('containers', 'CONTAINERS_ROOT', 'trixie', [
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
  'tcc',
  // For the README's lines.
  'jq',
  'zsh',
  'nodejs',
]);

function debianRoot(name: string, variable: string, release: string, packages: readonly string[]): Tool {
  return cachedTool({
    name,
    lockFiles: [import.meta.path],
    variable,
    path: 'root.tar',
    programs: ['mmdebstrap'],
    async fill(folder, { signal }) {
      const options = [
        '--variant=minbase',
        `--include=${packages.join(',')}`,
        // Java's installation requires this folder, which the next options exclude.
        '--essential-hook=mkdir -p "$1/usr/share/man/man1"',
        ...['doc', 'man', 'locale'].map((name) => `--dpkgopt=path-exclude=/usr/share/${name}/*`),
        '--dpkgopt=force-unsafe-io',
      ];
      const source = `deb ${await findMirror(signal)} ${release} main`;
      await runCommand(['mmdebstrap', ...options, release, join(folder, 'root.tar'), source], { signal });
    },
  });
}

/** Returns the Debian mirror that the machine uses. */
async function findMirror(signal: AbortSignal): Promise<string> {
  const format = ['--format', '$(ORIGIN) $(REPO_URI)', 'Created-By: Packages'];
  const listed = await runCommand(['apt-get', 'indextargets', ...format], { signal });
  const [, uri] = /^Debian (\S+\/debian\/?)$/m.exec(listed) ?? [];
  if (uri === undefined) throw new ExplainedError('This machine has no mirror of Debian in its apt sources.');
  return uri;
}
