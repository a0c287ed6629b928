import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { toReason } from '../src/lib/error-reason.ts';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { unlessAborted } from '../src/lib/terminal/interrupt.ts';
import { withLock } from '../src/lib/terminal/lock.ts';
import type { Print } from '../src/lib/terminal/print.ts';
import { program } from '../src/lib/terminal/program.ts';
import { type Control, tryConnect } from './control.ts';
import { toEndpoints } from './endpoints.ts';
import { type EngineKind, provideEngines, readEngineKind } from './engines/engine-kind.ts';
import { adviseOnFirstStart, hasNoVolumes, takeBackFirstStart } from './engines/first-start.ts';
import { noticeMove } from './engines/place.ts';
import { describeUnfitRedis } from './engines/redis.ts';
import { requireExternal, untilLoaded } from './external.ts';
import { type Environment, type Instance, makeFolder, replicasFile, replicasVariable } from './instance.ts';
import type { Part, PartEvent } from './part.ts';
import { makeParts } from './parts.ts';
import { describePortOwner } from './proc/port-owner.ts';
import { purgeData, stopLeftovers } from './stop.ts';
import { openLog } from './supervisor/log-file.ts';

export interface StartOptions {
  readonly instance: Instance;
  readonly env: Environment;
  /** Names of the parts to start. Default: all but the spare ones. */
  readonly parts?: readonly string[] | undefined;
  /** How to run the engines. Default: provideEngines decides. */
  readonly engines?: EngineKind | undefined;
  /** Whether to delete the data of earlier runs first. */
  readonly purge?: boolean;
  /** Aborts the start and stops all started parts. */
  readonly signal?: AbortSignal;
  readonly print: Print;
  readonly onEvent?: (event: PartEvent) => void;
}

const socketWithinMs = 15_000;

export interface Started {
  /** If this call started the instance, the instance stops when this connection closes, unless it is released. */
  readonly control: Control;
  /** Whether the instance was already running. */
  readonly already: boolean;
}

interface Launched extends Started {
  /** Whether the engines run in containers, and this start creates their volumes. */
  readonly hasNewVolumes?: boolean;
}

/** Thrown if another command uses or starts the instance, so that this one must not stop it. */
export class InstanceInUseError extends ExplainedError {
  constructor({ name }: Instance) {
    super(
      `The ${name} instance is in use by another ${program} command. If it is not, run: PLANBASE_INSTANCE=${name} ${program} down`,
    );
  }
}

/**
 * Installs missing engines, starts an instance and resolves when all its parts are ready. On failure, stops all started
 * parts and throws an ExplainedError. Throws an `InstanceInUseError` if it was aborted while another command was starting the
 * instance, and with `purge` also if the instance is running.
 */
export async function startInstance(options: StartOptions): Promise<Started> {
  const { instance } = options;
  makeFolder(instance.top);
  let isWaiting = true;
  const launchAlone = () => {
    isWaiting = false;
    return launch(options);
  };
  const started = await withLock(instance.lockFile, launchAlone, options.signal).catch((error) => {
    throw isWaiting && options.signal?.aborted ? new InstanceInUseError(instance) : error;
  });
  if (!started.already) await waitUntilReady(started, options);
  return { control: started.control, already: started.already };
}

async function launch(options: StartOptions): Promise<Launched> {
  const { instance, env, purge, engines: kind, print, signal } = options;
  const running = await tryConnect(instance.name);
  if (running !== undefined) {
    if (!purge) return { control: running, already: true };
    running.close();
    throw new InstanceInUseError(instance);
  }
  await stopLeftovers(instance, print);
  if (purge) await purgeData(instance, print);
  const endpoints = toEndpoints(instance, env);
  await untilLoaded(endpoints, print, signal);
  await requireExternal(endpoints);
  noticeMove(instance, print);
  await provideEngines(instance, { external: endpoints.external, kind, print, signal });
  signal?.throwIfAborted();
  const unfit = instance.hasReplicas && !endpoints.external.has('redis') && describeUnfitRedis(env['PATH']);
  if (unfit)
    throw new ExplainedError(
      `${unfit} Put a newer redis-server first on the PATH. See docs/operate/redis.md#redis-with-replicas`,
    );
  const parts = makeParts(instance, endpoints).filter(
    (part) => options.parts?.includes(part.name) ?? !part.spare,
  );
  requireFreePorts(instance, parts);
  const hasNewVolumes = readEngineKind(instance) === 'containers' && (await hasNoVolumes(instance));
  return { control: await launchSupervisor(instance, parts, env), already: false, hasNewVolumes };
}

function requireFreePorts(instance: Instance, parts: readonly Part[]): void {
  const taken = parts.flatMap((part) =>
    part.ports.flatMap((name) => {
      const port = instance.ports[name];
      const owner = describePortOwner(port);
      return owner === undefined ? [] : [`Port ${port} (${part.name}) is taken by ${owner}.`];
    }),
  );
  if (taken.length === 0) return;
  throw new ExplainedError(
    `${taken.join('\n')}\nStop it, or choose other ports: PLANBASE_PORT_BASE=27480 ${program} …`,
  );
}

async function launchSupervisor(
  instance: Instance,
  parts: readonly Part[],
  env: Environment,
): Promise<Control> {
  makeFolder(instance.folder);
  makeFolder(instance.logFolder);
  makeFolder(dirname(instance.socketPath));
  if (instance.hasReplicas) writeFileSync(replicasFile(instance), '');
  const log = openLog(instance, 'supervisor');
  const supervisor = Bun.spawn(
    [
      process.execPath,
      join(import.meta.dir, 'supervisor', 'main.ts'),
      instance.name,
      ...parts.map((part) => part.name),
    ],
    {
      cwd: instance.root,
      env: { ...env, [replicasVariable]: instance.hasReplicas ? '1' : '' },
      stdio: ['ignore', log.fd, log.fd],
      detached: true,
    },
  );
  supervisor.unref();
  log.close();
  const deadline = performance.now() + socketWithinMs;
  while (supervisor.exitCode === null && supervisor.signalCode === null && performance.now() < deadline) {
    const control = await tryConnect(instance.name);
    if (control !== undefined) return control;
    await Promise.race([Bun.sleep(50), supervisor.exited]);
  }
  supervisor.kill();
  throw new ExplainedError(`The supervisor did not start. See ${join(instance.logFolder, 'supervisor.log')}`);
}

async function waitUntilReady({ control, hasNewVolumes }: Launched, options: StartOptions): Promise<void> {
  const { instance, print, signal, onEvent } = options;
  await control.hold();
  if (onEvent !== undefined) await control.watch(onEvent);
  try {
    const { parts } = await control.status();
    print(`Starting ${parts.map((part) => part.name).join(', ')} …`);
    await unlessAborted(signal, Promise.all(parts.map((part) => control.ready(part.name))));
  } catch (error) {
    const advice = hasNewVolumes ? adviseOnFirstStart((await control.status()).parts) : undefined;
    await control.down();
    if (advice !== undefined) await takeBackFirstStart(instance, print);
    if (signal?.aborted) throw error;
    throw new ExplainedError(advice === undefined ? toReason(error) : `${toReason(error)}\n\n${advice}`);
  }
}
