import { ExplainedError } from '../../src/lib/explained-error.ts';
import { docker } from '../engines/docker.ts';
import { usesCompose } from '../engines/engine-kind.ts';
import type { Instance } from '../instance.ts';
import type { PartStatus } from '../part.ts';
import { listContainers, projectName } from './project.ts';

export const roleServices = ['api', 'relay', 'search-consumer', 'history-consumer'];

/** Services that do their job once, and exit. */
const jobs = ['certificates', 'elasticsearch-users'];

/** What `docker inspect` tells. */
interface Container {
  readonly Name: string;
  readonly RestartCount: number;
  readonly Config: { readonly Labels: Readonly<Record<string, string>> };
  readonly State: { readonly Status: string; readonly Health?: { readonly Status: string } };
  readonly HostConfig: {
    readonly PortBindings: Readonly<Record<string, readonly { HostPort: string }[]>> | null;
  };
}

export interface ContainerStatus extends PartStatus {
  readonly container: string;
}

/** Returns the containers as parts; undefined if none runs, or if the instance doesn't use Compose. */
export async function readComposeParts(instance: Instance): Promise<ContainerStatus[] | undefined> {
  if (!usesCompose(instance)) return undefined;
  const ids = await listContainers(instance).catch((error) => {
    // People quit Docker Desktop, which stops its containers.
    if (error instanceof ExplainedError) return [];
    throw error;
  });
  if (ids.length === 0) return undefined;
  const containers: Container[] = JSON.parse(await docker(['inspect', ...ids]));
  const parts = containers
    .filter((container) => !jobs.includes(toService(container)))
    .map((container) => toPart(container, projectName(instance)))
    .sort((a, b) => a.kind.localeCompare(b.kind) || a.name.localeCompare(b.name));
  return parts.some(({ state }) => state !== 'stopped') ? parts : undefined;
}

const toService = ({ Config }: Container) => Config.Labels['com.docker.compose.service'] ?? '';

function toPart(container: Container, project: string): ContainerStatus {
  const { Name, State, HostConfig, RestartCount } = container;
  const service = toService(container);
  const isRunning = State.Status === 'running' || State.Status === 'paused';
  const ports = Object.values(HostConfig.PortBindings ?? {})
    .flat()
    .map(({ HostPort }) => Number(HostPort));
  const whileRunning = State.Health?.Status === 'starting' ? 'starting' : 'ready';
  const otherwise = State.Status === 'restarting' ? 'backoff' : 'stopped';
  const numbered = Name.slice(`/${project}-`.length);
  return {
    // As the supervisor names them.
    name: service === 'search-consumer' ? numbered : numbered.replace(/-1$/, ''),
    kind: roleServices.includes(service) ? 'role' : service === 'issuer' ? 'issuer' : 'engine',
    state: isRunning ? whileRunning : otherwise,
    // Docker's process IDs may be those of a virtual machine.
    pid: null,
    port: ports.length === 0 ? null : Math.min(...ports),
    health: isRunning ? (State.Health?.Status === 'healthy' ? 'ok' : 'failing') : 'down',
    restarts: RestartCount,
    container: Name.slice(1),
  };
}
