/** The two ways in which `up` runs an instance: under its own supervisor, or in Docker Compose. */
import { startCompose, stopCompose } from '../../local/compose/lifecycle.ts';
import { spawnCompose } from '../../local/compose/project.ts';
import { readComposeParts } from '../../local/compose/status.ts';
import { toEndpoints } from '../../local/endpoints.ts';
import { choosesCompose, type EngineKind } from '../../local/engines/engine-kind.ts';
import { followLogs } from '../../local/follow.ts';
import { type Environment, type Instance, openToEngines, replicasVariable } from '../../local/instance.ts';
import type { PartEvent } from '../../local/part.ts';
import { startInstance } from '../../local/start.ts';
import { printUpgrades } from '../../local/upgrade-progress.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { untilAborted } from '../../src/lib/terminal/interrupt.ts';
import { type Print, seconds } from '../../src/lib/terminal/print.ts';
import { program } from '../../src/lib/terminal/program.ts';

interface Options {
  readonly instance: Instance;
  readonly env: Environment;
  readonly engines: EngineKind | undefined;
  readonly print: Print;
  readonly signal: AbortSignal;
}

/** An instance that this command has started. */
export interface Session {
  /** Lets it run on after this command. */
  detach(): Promise<void>;
  /** Prints the logs until the signal is aborted. Throws an ExplainedError if the instance ends before. */
  follow(): Promise<void>;
  stop(): Promise<void>;
}

/** Starts the instance. Returns undefined if it is already running. */
export async function startSession(options: Options): Promise<Session | undefined> {
  const { instance, env, engines } = options;
  const isCompose = await choosesCompose(instance, toEndpoints(instance, env).external, engines);
  return isCompose ? startInCompose(options) : startSupervised(options);
}

async function startInCompose(options: Options): Promise<Session | undefined> {
  const { instance, env, signal } = options;
  // The proxy starts last. Without it, an earlier start was cut short, which this one completes.
  const parts = await readComposeParts(instance);
  if (parts?.some(({ name, state }) => name === 'proxy' && state === 'ready')) return undefined;
  await startCompose(options);
  return {
    async detach() {},
    async follow() {
      await spawnCompose(instance, env, ['logs', '--follow', '--tail', '0'], signal).exited;
      if (!signal.aborted)
        throw new ExplainedError(`The containers' logs have ended. See ${program} status.`);
    },
    stop: async () => void (await stopCompose(instance, false)),
  };
}

async function startSupervised(options: Options): Promise<Session | undefined> {
  const { instance, env, print, signal } = options;
  openToEngines();
  const stopPrinting = printUpgrades(instance, print);
  const { control, already } = await startInstance({ ...options, onEvent: eventPrinter(print) }).finally(
    stopPrinting,
  );
  if (already) {
    control.close();
    if (env[replicasVariable] === '1' && control.env['REDIS_SENTINELS'] === undefined)
      throw new ExplainedError(`Already running, without replicas. Stop it first: ${program} down`);
    return undefined;
  }
  const parts = (await control.status()).parts.map((part) => part.name);
  const width = Math.max(...parts.map((part) => part.length));
  return {
    detach: () => control.release().then(control.close),
    async follow() {
      const unfollow = followLogs(instance, parts, (part, line) =>
        console.log(`${part.padEnd(width)} │ ${line}`),
      );
      await Promise.race([untilAborted(signal), control.closed]);
      unfollow();
      if (signal.aborted) return;
      throw new ExplainedError(
        `The supervisor has exited. If you did not stop it, run ${program} down to clean up.`,
      );
    },
    stop: () => control.down(),
  };
}

/** Returns a listener that prints when parts start and stop, and how long they took to be ready. */
function eventPrinter(print: Print): (event: PartEvent) => void {
  const startedAtMs = new Map<string, number>();
  return ({ part, state, detail, atMs }) => {
    if (state === 'starting' && detail === undefined) startedAtMs.set(part, atMs);
    const tookMs = atMs - (startedAtMs.get(part) ?? 0);
    const note = state === 'ready' ? `(${seconds(tookMs)})` : (detail ?? '');
    print(`${part.padEnd(18)}${detail === undefined ? `${state} ` : ''}${note}`);
  };
}
