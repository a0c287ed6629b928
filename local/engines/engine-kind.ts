import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import type { Print } from '../../src/terminal/print.ts';
import { program } from '../../src/terminal/program.ts';
import type { Service } from '../endpoints.ts';
import { installMissing } from '../install.ts';
import { type Instance, makeFolder } from '../instance.ts';
import { type Engine, pullImages } from './containers.ts';
import { docker } from './docker.ts';

/** How Redis, RabbitMQ and Elasticsearch run: as Docker containers, or from packages on this machine. */
export type EngineKind = 'containers' | 'packages';

export const engineKinds: readonly EngineKind[] = ['containers', 'packages'];

const engines: readonly Engine[] = ['redis', 'rabbitmq', 'elasticsearch'];

const dockerTimeoutMs = 5_000;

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

interface ProvideOptions {
  readonly external: ReadonlySet<Service>;
  /** Default: the kind of the last start; at first containers if possible. */
  readonly kind: EngineKind | undefined;
  readonly print: Print;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Pulls images or installs packages for the engines that are not external, and stores the kind. Throws a ExplainedError if
 * the requested kind is not possible, or if the instance has data of the other kind.
 */
export async function provideEngines(
  instance: Instance,
  { external, kind: wanted, print, signal }: ProvideOptions,
): Promise<void> {
  if (engines.every((engine) => external.has(engine))) return;
  const former = readEngineKind(instance);
  if (former !== undefined && wanted !== undefined && former !== wanted) {
    throw new ExplainedError(
      `This instance has data from ${former}. To start with ${wanted}, delete the data: ${program} down --purge`,
    );
  }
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
  makeFolder(instance.folder);
  writeFileSync(kindFile(instance), kind);
}

/** Throws a ExplainedError unless Docker responds and its containers can use the network of this machine. */
async function requireLocalDocker(): Promise<void> {
  const format = '{{.Name}} {{.SecurityOptions}}';
  const info = await docker(['info', '--format', format], { timeoutMs: dockerTimeoutMs }).catch(() => {
    throw new ExplainedError('Docker is not responding. To see why, run: docker info');
  });
  // Docker in a virtual machine has another host name, and rootless Docker has its own network.
  if (info.startsWith(`${hostname()} `) && !/name=(rootless|userns)/.test(info)) return;
  throw new ExplainedError(
    'Docker runs in a virtual machine or in rootless mode, so its containers cannot use the host network.',
  );
}
