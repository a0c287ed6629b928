import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import type { Print } from '../../src/lib/terminal/print.ts';
import { hasServers, program } from '../../src/lib/terminal/program.ts';
import type { Service } from '../endpoints.ts';
import { installMissing, listEnginePrograms } from '../install.ts';
import { type Instance, makeFolder } from '../instance.ts';
import { canInstall, isInstalled } from '../programs.ts';
import { type Engine, pullImages } from './containers.ts';
import { readDockerInfo } from './docker.ts';

/**
 * How Redis, RabbitMQ and Elasticsearch run: as Docker containers, from packages on this machine, or in Docker Compose,
 * together with Planbase.
 */
export const engineKinds = ['containers', 'packages', 'compose'] as const;

export type EngineKind = (typeof engineKinds)[number];

const engines: readonly Engine[] = ['redis', 'rabbitmq', 'elasticsearch'];

const kindFile = (instance: Instance) => join(instance.folder, 'engines');

/** Returns the kind that this instance last started with; undefined before its first start. */
export function readEngineKind(instance: Instance): EngineKind | undefined {
  try {
    const kind = readFileSync(kindFile(instance), 'utf8');
    return engineKinds.find((each) => each === kind);
  } catch {
    // Commit 35fe549 always used packages, and did not store the kind.
    return existsSync(join(instance.engineFolder, 'redis')) ? 'packages' : undefined;
  }
}

export function writeEngineKind(instance: Instance, kind: EngineKind): void {
  makeFolder(instance.folder);
  writeFileSync(kindFile(instance), kind);
}

export const usesCompose = (instance: Instance): boolean => readEngineKind(instance) === 'compose';

/**
 * Whether the instance is to run in Compose: on request, because it has before, or because no other kind can work on this
 * machine. Throws an ExplainedError if the request cannot be met.
 */
export async function choosesCompose(
  instance: Instance,
  external: ReadonlySet<Service>,
  wanted: EngineKind | undefined,
): Promise<boolean> {
  const former = readEngineKind(instance);
  if (!hasServers && wanted !== undefined && wanted !== 'compose')
    throw new ExplainedError(`Engines from ${wanted} need Linux. On this system, use --engines compose.`);
  if (!hasServers || former === 'compose' || wanted === 'compose') {
    requireSameKind(former, wanted);
    return true;
  }
  if ((wanted ?? former) !== undefined || canInstall()) return false;
  const missing = listEnginePrograms(instance, external).filter((name) => !isInstalled(name));
  if (missing.length === 0) return false;
  if (!isInstalled('docker')) {
    if (isInstalled('apt-get')) return false;
    throw new ExplainedError(
      `Missing: ${missing.join(', ')}. Install them with this machine's package manager, or install Docker.`,
    );
  }
  return requireLocalDocker().then(
    () => false,
    () => true,
  );
}

function requireSameKind(former: EngineKind | undefined, wanted: EngineKind | undefined): void {
  if (former === undefined || wanted === undefined || former === wanted) return;
  throw new ExplainedError(
    `This instance has data from ${former}. To start with ${wanted}, delete the data: ${program} down --purge`,
  );
}

interface ProvideOptions {
  readonly external: ReadonlySet<Service>;
  /** Default: the kind of the last start; at first containers if possible. */
  readonly kind: EngineKind | undefined;
  readonly print: Print;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Pulls images or installs packages for the engines that are not external, and stores the kind. Throws an ExplainedError if
 * the requested kind is not possible, or if the instance has data of the other kind.
 */
export async function provideEngines(
  instance: Instance,
  { external, kind: wanted, print, signal }: ProvideOptions,
): Promise<void> {
  if (engines.every((engine) => external.has(engine))) return;
  const former = readEngineKind(instance);
  requireSameKind(former, wanted);
  const required = wanted ?? former;
  let kind = required ?? (Bun.which('docker') === null ? 'packages' : 'containers');
  if (kind === 'containers') {
    try {
      await requireLocalDocker();
      await pullImages(instance, external, print, signal);
    } catch (error) {
      if (required !== undefined || !(error instanceof ExplainedError)) throw error;
      print(`${error.message}\nRunning the engines from packages instead.`);
      kind = 'packages';
    }
  }
  if (kind === 'packages') await installMissing(instance, external, print, signal);
  writeEngineKind(instance, kind);
}

/** Throws an ExplainedError unless Docker responds and its containers can use the network of this machine. */
async function requireLocalDocker(): Promise<void> {
  const info = await readDockerInfo('{{.Name}} {{.SecurityOptions}}');
  // Docker in a virtual machine has another host name, and rootless Docker has its own network.
  if (info.startsWith(`${hostname()} `) && !/name=(rootless|userns)/.test(info)) return;
  throw new ExplainedError(
    'Docker runs in a virtual machine or in rootless mode, so its containers cannot use the host network.',
  );
}
