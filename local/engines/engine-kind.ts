import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { freemem, hostname } from 'node:os';
import { join } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import type { Print } from '../../src/lib/terminal/print.ts';
import { hasServers, program } from '../../src/lib/terminal/program.ts';
import type { Service } from '../endpoints.ts';
import { installMissing, listEnginePrograms } from '../install.ts';
import { type Instance, makeFolder } from '../instance.ts';
import { canInstall, canProvide, isInstalled } from '../programs.ts';
import { type Engine, pullImages } from './containers.ts';
import { readDockerInfo } from './docker.ts';

/**
 * How Redis, RabbitMQ and Elasticsearch run: as Docker containers, from packages on this machine, or in Docker Compose,
 * together with Planbase.
 */
export const engineKinds = ['containers', 'packages', 'compose'] as const;

export type EngineKind = (typeof engineKinds)[number];

const engines: readonly Engine[] = ['redis', 'rabbitmq', 'elasticsearch'];

/** With three Elasticsearch nodes, these add up to the 6 GB in docs/operate/install.md. */
const nodeContainerGb = 1.5;
const otherPartsGb = 1.5;

const kindFile = (instance: Instance) => join(instance.folder, 'engines');

/** Returns the kind that this instance last started with; undefined before its first start. */
export function readEngineKind(instance: Instance): EngineKind | undefined {
  try {
    const kind = readFileSync(kindFile(instance), 'utf8');
    return engineKinds.find((each) => each === kind);
  } catch {
    // A data folder from the time of store format 1 records no kind, and always belongs to packages.
    return existsSync(join(instance.engineFolder, 'redis')) ? 'packages' : undefined;
  }
}

export function writeEngineKind(instance: Instance, kind: EngineKind): void {
  makeFolder(instance.folder);
  writeFileSync(kindFile(instance), kind);
}

export function forgetEngineKind(instance: Instance): void {
  rmSync(kindFile(instance), { force: true });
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
  /** Default: the kind of the last start; at first, one that suits the machine. */
  readonly kind: EngineKind | undefined;
  readonly print: Print;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Pulls images or installs packages for the engines that are not external, and stores the kind. Throws an ExplainedError if
 * the requested kind is not possible, or if the instance has data of the other kind.
 */
export async function provideEngines(instance: Instance, options: ProvideOptions): Promise<void> {
  const { external, kind: wanted, print } = options;
  if (engines.every((engine) => external.has(engine))) return;
  const former = readEngineKind(instance);
  requireSameKind(former, wanted);
  const required = wanted ?? former;
  if (required !== undefined) await provideKind(instance, required, options);
  const kind = required ?? (await provideSuitableKind(instance, options));
  writeEngineKind(instance, kind);
  if (wanted === undefined) print(describeChoice(kind));
}

export const describeChoice = (kind: EngineKind): string => `This instance uses --engines ${kind}.`;

async function provideKind(
  instance: Instance,
  kind: EngineKind,
  { external, print, signal }: ProvideOptions,
): Promise<void> {
  if (kind === 'packages') await installMissing(instance, external, print, signal);
  if (kind === 'containers') {
    await requireLocalDocker();
    await pullImages(instance, external, print, signal);
  }
}

/** Provides containers, or packages if Docker is missing or memory is short. If one fails, tries the other. */
async function provideSuitableKind(instance: Instance, options: ProvideOptions): Promise<EngineKind> {
  const { external, print } = options;
  const shortage = describeShortage(instance, external);
  const provide = async (kind: EngineKind) => {
    await provideKind(instance, kind, options);
    if (kind === 'containers' && shortage !== undefined)
      print(`Warning: ${shortage} If an engine exits with code 137, free some memory.`);
    return kind;
  };
  if (Bun.which('docker') === null) return provide('packages');

  const prefersPackages = shortage !== undefined && canProvide(listEnginePrograms(instance, external));
  if (prefersPackages) print(`${shortage} Choosing packages, which need less.`);
  try {
    return await provide(prefersPackages ? 'packages' : 'containers');
  } catch (error) {
    options.signal?.throwIfAborted();
    if (!(error instanceof ExplainedError)) throw error;
    const other = prefersPackages ? 'containers' : 'packages';
    print(`${error.message}\nRunning the engines from ${other} instead.`);
    return provide(other);
  }
}

/** Says how much memory containers need and how much there is. Returns undefined if there is enough. */
function describeShortage(instance: Instance, external: ReadonlySet<Service>): string | undefined {
  // The other engines need no more memory in a container than outside.
  if (external.has('elasticsearch')) return undefined;
  const neededGb = instance.nodes.length * nodeContainerGb + otherPartsGb;
  const availableGb = Math.floor(freemem() / 1e8) / 10;
  if (availableGb >= neededGb) return undefined;
  return `Containers need ${neededGb} GB of memory, and ${availableGb} GB is available.`;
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
