import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { withLock } from '../src/terminal/lock.ts';
import { type Print, timed } from '../src/terminal/print.ts';
import type { Service } from './endpoints.ts';
import { archiveClasses, hasClassArchive } from './engines/class-archive.ts';
import {
  elasticsearchHome,
  hasElasticsearchHome,
  linkFormerHome,
  makeElasticsearchHome,
} from './engines/elasticsearch-home.ts';
import { findJava } from './engines/java.ts';
import { rabbitmqScript } from './engines/rabbitmq.ts';
import type { Instance } from './instance.ts';
import { runCommand } from './run-command.ts';

interface Requirement {
  readonly service: Service;
  /** Name of the Debian package. */
  readonly package: string;
  isInstalled(instance: Instance): boolean;
}

const requirements: readonly Requirement[] = [
  { service: 'redis', package: 'redis-server', isInstalled: () => Bun.which('redis-server') !== null },
  {
    service: 'rabbitmq',
    package: 'rabbitmq-server',
    isInstalled: () => existsSync(rabbitmqScript('rabbitmq-server')) && Bun.which('epmd') !== null,
  },
  {
    service: 'elasticsearch',
    package: 'openjdk-17-jre-headless',
    isInstalled: () => findJava() !== undefined,
  },
  {
    service: 'elasticsearch',
    package: 'maven',
    isInstalled: (instance) => hasElasticsearchHome(instance) || Bun.which('mvn') !== null,
  },
];

/** Installs missing engines, except external ones. Throws like installPackages. */
export async function installMissing(
  instance: Instance,
  external: ReadonlySet<Service>,
  print: Print,
  signal?: AbortSignal,
): Promise<void> {
  const missing = requirements.filter((each) => !external.has(each.service) && !each.isInstalled(instance));
  await installPackages(
    missing.map((each) => each.package),
    print,
  );
  if (external.has('elasticsearch')) return;
  // Both instances use the same files, and may start at the same time.
  const install = async () => {
    if (!hasElasticsearchHome(instance)) {
      await timed(print, 'Downloading Elasticsearch from Maven Central', () =>
        makeElasticsearchHome(instance, signal),
      );
    }
    if (!hasClassArchive(instance)) {
      await timed(print, 'Preparing Elasticsearch for faster starts', () => archiveClasses(instance, signal));
    }
  };
  if (!hasElasticsearchHome(instance) || !hasClassArchive(instance))
    await withLock(`${elasticsearchHome(instance)}.lock`, install, signal);
  linkFormerHome(instance);
}

/** Installs missing programs from the Debian packages with their names. Throws like installPackages. */
export async function installPrograms(programs: readonly string[], print: Print): Promise<void> {
  await installPackages(
    programs.filter((program) => Bun.which(program) === null),
    print,
  );
}

/** Installs Debian packages. Without root or apt-get, throws a ExplainedError that says what to install. */
export async function installPackages(packages: readonly string[], print: Print): Promise<void> {
  if (packages.length === 0) return;
  const missing = `Missing: ${packages.join(', ')}.`;
  if (Bun.which('apt-get') === null) {
    throw new ExplainedError(
      `${missing} This machine has no apt-get; install them with its own package manager.`,
    );
  }
  if (process.getuid?.() !== 0) {
    const command = `apt-get update && apt-get install --yes --no-install-recommends ${packages.join(' ')}`;
    throw new ExplainedError(`${missing} Install them, then try again:\n\n  sudo sh -c '${command}'`);
  }
  // apt-get does not wait for another one.
  await timed(print, `Installing ${packages.join(', ')} from Debian`, () =>
    withLock('/run/planbase-apt.lock', () => aptInstall(packages)),
  );
}

const policyFile = '/usr/sbin/policy-rc.d';

/** Installs packages but keeps Debian from starting their services, which would occupy the default ports. */
async function aptInstall(packages: readonly string[]): Promise<void> {
  const ourPolicy = !existsSync(policyFile);
  // invoke-rc.d(8): 101 forbids the action.
  if (ourPolicy) writeFileSync(policyFile, '#!/bin/sh\nexit 101\n', { mode: 0o755 });
  try {
    await aptGet('update');
    await aptGet('install', '--yes', '--no-install-recommends', ...packages);
  } finally {
    if (ourPolicy) rmSync(policyFile, { force: true });
  }
}

async function aptGet(...args: readonly string[]): Promise<void> {
  await runCommand(['apt-get', '--quiet', ...args], {
    env: { DEBIAN_FRONTEND: 'noninteractive' },
    // Ctrl-C must not reach the installer: a half-installed package would block later installations.
    detached: true,
    failure: `apt-get ${args.join(' ')} failed:`,
  });
}
