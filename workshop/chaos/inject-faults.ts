import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Control } from '../../local/control.ts';
import { beginFailure } from '../../local/failover.ts';
import type { Instance } from '../../local/instance.ts';
import { describe, type Fault } from './faults.ts';
import type { Network } from './network.ts';
import { listAffectedParts, type PlannedFault } from './schedule.ts';

const recoversWithinMs = 240_000;
const pollMs = 1_000;

/** An injected fault. Times are milliseconds since the start of the run. */
export interface InjectedFault extends Fault {
  readonly fromMs: number;
  /** When its reversal began; for a kill, when the process was dead. */
  readonly untilMs: number;
  /** When all affected parts were ready again. */
  readonly readyMs: number;
}

/** The system under fault injection. */
interface FaultContext {
  readonly instance: Instance;
  readonly control: Control;
  readonly network: Network;
  /** Milliseconds since the start of the run. */
  nowMs(): number;
  /** Called with a description when a fault begins. */
  readonly onFault: (text: string) => void;
}

/**
 * Injects every fault of a schedule at its time, or later if a part has not yet recovered from an earlier fault.
 * Resolves when all faults are reverted and all parts are ready. Rejects when a part does not recover.
 */
export async function injectFaults(
  context: FaultContext,
  schedule: readonly PlannedFault[],
): Promise<InjectedFault[]> {
  const lastFaults = new Map<string, Promise<unknown>>();
  return Promise.all(
    schedule.map((planned) => {
      // An engine can be slow while it has another fault.
      if (planned.kind === 'slow') return injectFault(context, planned);
      const affected = listAffectedParts(planned);
      // A fault waits until the earlier ones of its parts have ended.
      const before = Promise.all(affected.map((part) => lastFaults.get(part)));
      const done = before.then(() => injectFault(context, planned));
      for (const part of affected) lastFaults.set(part, done);
      return done;
    }),
  );
}

async function injectFault(context: FaultContext, planned: PlannedFault): Promise<InjectedFault> {
  const { control, nowMs, onFault } = context;
  await Bun.sleep(Math.max(planned.atMs - nowMs(), 0));
  const known = planned.kind === 'failover' ? [] : planned.parts.filter((part) => part !== 'clients');
  await Promise.all(known.map((part) => untilReady(control, part)));
  onFault(describe(planned));
  const fromMs = nowMs();
  const revert = await begin(context, planned);
  await Bun.sleep(planned.forMs);
  const untilMs = nowMs();
  await revert();
  await Promise.all(known.map((part) => untilReady(control, part)));
  return { ...planned, fromMs, untilMs, readyMs: nowMs() };
}

/** Injects a fault. Returns a function that reverts it. */
async function begin(
  { instance, control, network }: FaultContext,
  fault: PlannedFault,
): Promise<() => Promise<unknown>> {
  const { kind, parts, from = '' } = fault;
  const each = (step: (part: string) => Promise<void>) => Promise.all(parts.map(step));
  switch (kind) {
    case 'failover':
      return beginFailure({ instance, control }, from);
    case 'kill':
      await each((part) => control.kill(part, 'SIGKILL'));
      return async () => {};
    case 'freeze':
      await each((part) => control.kill(part, 'SIGSTOP'));
      return () => each((part) => control.kill(part, 'SIGCONT'));
    case 'restart':
      await each((part) => control.stop(part));
      return () => each((part) => tryStart(control, part));
    case 'wipe':
      await each(async (part) => {
        await control.kill(part, 'SIGKILL');
        await control.stop(part);
        wipeData(instance, part);
      });
      return () => each((part) => tryStart(control, part));
    case 'cut':
    case 'hang':
    case 'slow':
    case 'mute': {
      const heal = network.disturb(fault, kind);
      return async () => heal();
    }
  }
}

/** Ignores errors: `untilReady` checks whether the part is ready in time. */
async function tryStart(control: Control, part: string): Promise<void> {
  await control.start(part).catch(() => {});
}

/** Resolves when the part is ready. Retries, because the next fault may affect an engine that the part needs. */
async function untilReady(control: Control, part: string): Promise<void> {
  const endsMs = performance.now() + recoversWithinMs;
  for (;;) {
    try {
      return await control.ready(part);
    } catch (error) {
      if (performance.now() > endsMs) throw error;
      await Bun.sleep(pollMs);
    }
  }
}

/** The data folder of each engine, relative to the engine's folder. */
const dataFolders: Readonly<Record<string, string>> = { rabbitmq: 'mnesia', redis: 'appendonlydir' };

/** Removes the data of an engine, so that it starts empty. */
function wipeData(instance: Instance, part: string): void {
  const folder = dataFolders[part];
  if (folder === undefined) throw new Error(`${part} cannot be wiped.`);
  const data = join(instance.engineFolder, part, folder);
  if (!existsSync(data)) throw new Error(`${part} has no data at ${data}.`);
  rmSync(data, { recursive: true });
}
