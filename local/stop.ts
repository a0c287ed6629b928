import { existsSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Print } from '../src/lib/terminal/print.ts';
import { stopCompose } from './compose/lifecycle.ts';
import { tryConnect } from './control.ts';
import { removeContainersOf } from './engines/containers.ts';
import { readEngineKind, usesCompose } from './engines/engine-kind.ts';
import type { Instance } from './instance.ts';
import { isAlive } from './proc/identity.ts';
import { stopSession } from './proc/stop-session.ts';
import { type RunState, readState } from './supervisor/state.ts';

/** Longer than it takes to stop all parts if each has to be killed. */
const downWithinMs = 60_000;

/**
 * Stops an instance, even if its supervisor was killed. With `purge`, also deletes its data, logs and keys. Resolves
 * with whether anything was running.
 */
export async function stopInstance(instance: Instance, purge: boolean, print: Print): Promise<boolean> {
  const ran = usesCompose(instance)
    ? await stopCompose(instance, false)
    : (await stopBySupervisor(instance)) || (await stopLeftovers(instance, print));
  if (purge) await purgeData(instance, print);
  return ran;
}

/** Stops the processes that a killed supervisor has left running. Resolves with whether there were any. */
export async function stopLeftovers(instance: Instance, print: Print): Promise<boolean> {
  const state = readState(instance);
  if (state === undefined) return false;
  // After a power failure, there are none.
  const running = [...(isAlive(state.supervisor) ? ['the supervisor'] : []), ...listRunning(state)];
  if (running.length > 0) print(`Stopping ${running.join(', ')}, left over from an earlier run.`);
  if (isAlive(state.supervisor)) await stopSession(state.supervisor, 0);
  for (const kind of ['role', 'issuer', 'engine'] as const) {
    const parts = state.parts.filter((part) => part.kind === kind);
    await Promise.all(parts.map((part) => stopSession(part.process, part.stopWithinMs)));
  }
  if (readEngineKind(instance) === 'containers') await removeContainersOf(instance, false, print);
  rmSync(instance.stateFile, { force: true });
  rmSync(instance.socketPath, { force: true });
  return running.length > 0;
}

/** Deletes data, logs and keys, but not downloads. */
export async function purgeData(instance: Instance, print: Print): Promise<void> {
  if (readEngineKind(instance) === 'containers') await removeContainersOf(instance, true, print);
  if (usesCompose(instance)) await stopCompose(instance, true);
  for (const folder of [instance.folder, dirname(instance.engineFolder), dirname(instance.socketPath)]) {
    if (existsSync(folder)) rmSync(folder, { recursive: true });
  }
}

/** Describes the parts that still run, such as "redis (pid 123)". */
export function listRunning(state: RunState | undefined): string[] {
  const running = state?.parts.filter((part) => isAlive(part.process)) ?? [];
  return running.map((part) => `${part.name} (pid ${part.process.pid})`);
}

async function stopBySupervisor(instance: Instance): Promise<boolean> {
  const state = readState(instance);
  const control = await tryConnect(instance.name);
  if (control === undefined) return false;
  const isDown = control.down().then(
    () => true,
    // `stopLeftovers` stops the rest.
    () => false,
  );
  const stopped = await Promise.race([isDown, Bun.sleep(downWithinMs).then(() => false)]);
  // The supervisor exits right after its response.
  if (stopped && state !== undefined) await stopSession(state.supervisor, 5_000);
  return stopped;
}
