import { toReason } from '../../src/lib/error-reason.ts';
import { removeContainers, signalContainer } from '../engines/docker.ts';
import type { Instance } from '../instance.ts';
import type { Part, PartEvent, PartState, PartStatus } from '../part.ts';
import { identify, type ProcessIdentity } from '../proc/identity.ts';
import { signalSession, stopSession } from '../proc/stop-session.ts';
import { logFile, logTail, openLog } from './log-file.ts';

const probeEveryMs = 200;
const probeTimeoutMs = 2_000;
/** A usual start is over before the first report. */
const firstProgressMs = 2_000;
const progressEveryMs = 10_000;
const firstDelayMs = 500;
const maxDelayMs = 10_000;
/** Earlier crashes no longer count when a part has been ready for this long. */
const stableAfterMs = 10_000;
/** Consecutive crashes after which `whenReady` rejects; the supervisor keeps restarting the part anyway. */
const maxConsecutiveCrashes = 4;
const maxLogLines = 20;

interface Observer {
  stateChanged(event: Omit<PartEvent, 'atMs'>): void;
  /** Called right after the process has started or ended. */
  processChanged(): void;
}

/**
 * Keeps one part running.
 *
 *   waiting ── start ──► starting ── probe succeeds ──► ready
 *                         ▲     │ crash                  │ crash
 *                  delay over   └───► backoff ◄──────────┘
 *   stopped ◄── stopping ◄── stop, from any state
 *
 * The delay doubles with every crash, until the part has been ready for a while. A part whose probe fails later is not
 * restarted, because it may be busy or frozen by a test.
 *
 * If the supervisor is killed, its parts keep running. The state file lists them for the next supervisor or `./dev
 * down`.
 */
export class SupervisedPart {
  readonly part: Part;
  readonly #instance: Instance;
  readonly #observer: Observer;
  readonly #changes = new EventTarget();
  #state: PartState = 'waiting';
  #process: ProcessIdentity | undefined;
  #wanted = false;
  #retired = false;
  #readySinceMs: number | undefined;
  #progressMs = Number.NEGATIVE_INFINITY;
  #consecutiveCrashes = 0;
  #restarts = 0;
  /** How the process ended in the last crash. */
  #lastEnd = '';
  #loop: Promise<void> | undefined;

  constructor(part: Part, instance: Instance, observer: Observer) {
    this.part = part;
    this.#instance = instance;
    this.#observer = observer;
  }

  get state(): PartState {
    return this.#state;
  }

  /** The running process, which leads its session. */
  get process(): ProcessIdentity | undefined {
    return this.#process;
  }

  /** Starts the part if it is not running. Resolves and rejects like whenReady. */
  async start(): Promise<void> {
    if (this.#state === 'stopping') await this.#loop;
    if (this.#retired)
      throw new Error(`${this.part.name} was not started because the instance is shutting down.`);
    if (this.#state === 'waiting' || this.#state === 'stopped') {
      this.#wanted = true;
      this.#consecutiveCrashes = 0;
      this.#enter('starting');
      this.#loop = this.#keepRunning();
    }
    await this.whenReady();
  }

  /** Stops the part and keeps it down. Resolves when all its processes have ended. */
  async stop(): Promise<void> {
    this.#wanted = false;
    if (this.#state === 'waiting') this.#enter('stopped');
    if (this.#state === 'stopped') return;
    if (this.#state !== 'stopping') this.#enter('stopping');
    // A pending start() begins another loop, which stop() must not wait for.
    const loop = this.#loop;
    if (this.#process !== undefined) await stopSession(this.#process, this.part.stopWithinMs);
    await loop;
  }

  /** Stops the part for good; further starts reject. */
  async retire(): Promise<void> {
    this.#retired = true;
    await this.stop();
  }

  /** Sends a signal to all processes of the part. For SIGKILL, resolves when they have ended. */
  async signal(signal: NodeJS.Signals): Promise<void> {
    const target = this.#process;
    if (target === undefined) throw new Error(`${this.part.name} is not running.`);
    const { container } = this.part;
    if (container === undefined) signalSession(target, signal);
    else await signalContainer(container, signal);
    if (signal === 'SIGKILL') await this.#until(() => this.#process !== target);
  }

  /** Resolves when the part is ready. Rejects if it is stopped, keeps crashing, or makes no progress for too long. */
  async whenReady(): Promise<void> {
    const { name, readyWithinMs } = this.part;
    const stopped = () => !this.#wanted;
    const isUnrecoverable = () => this.#consecutiveCrashes >= maxConsecutiveCrashes;
    await this.#until(() => this.#state !== 'waiting');
    const isSettled = () => this.#state === 'ready' || stopped() || isUnrecoverable();
    for (let leftMs = readyWithinMs; leftMs > 0 && !isSettled();) {
      await this.#until(isSettled, AbortSignal.timeout(Math.ceil(leftMs)));
      leftMs = this.#progressMs + readyWithinMs - performance.now();
    }
    if (this.#state === 'ready') return;
    if (stopped()) throw new Error(`${name} was stopped.`);
    const fault = isUnrecoverable()
      ? 'exits every time it starts'
      : `was not ready within ${readyWithinMs / 1_000} s`;
    const log = `${logTail(this.#instance, name, maxLogLines)}\n\nFull log: ${logFile(this.#instance, name)}`;
    const crash = this.#consecutiveCrashes === 0 ? '' : ` Last time, it ${this.#lastEnd}.`;
    throw new Error(`${name} ${fault}.${crash}\n\n${log}`);
  }

  async status(): Promise<PartStatus> {
    const { name, kind, ports } = this.part;
    const [port] = ports;
    return {
      name,
      kind,
      state: this.#state,
      pid: this.#process?.pid ?? null,
      port: port === undefined ? null : this.#instance.ports[port],
      health: this.#process === undefined ? 'down' : (await this.#probe()) ? 'ok' : 'failing',
      restarts: this.#restarts,
    };
  }

  async #keepRunning(): Promise<void> {
    while (this.#wanted) {
      const end = await this.#runOnce();
      this.#process = undefined;
      this.#observer.processChanged();
      if (!this.#wanted) break;
      const readyForMs = this.#readySinceMs === undefined ? 0 : performance.now() - this.#readySinceMs;
      if (readyForMs > stableAfterMs) this.#consecutiveCrashes = 0;
      const delayMs = Math.min(firstDelayMs * 2 ** this.#consecutiveCrashes, maxDelayMs);
      this.#consecutiveCrashes += 1;
      this.#restarts += 1;
      this.#lastEnd = end;
      this.#enter('backoff', `${end}, starts again in ${delayMs / 1_000} s (restart ${this.#restarts})`);
      await this.#until(() => !this.#wanted, AbortSignal.timeout(delayMs));
      if (this.#wanted) this.#enter('starting');
    }
    this.#enter('stopped');
  }

  /** Runs the process once. When its whole session has ended, resolves with how it ended. */
  async #runOnce(): Promise<string> {
    this.#readySinceMs = undefined;
    let child: Bun.Subprocess;
    try {
      await this.part.prepare?.();
      if (!this.#wanted) return 'was stopped';
      child = this.#spawn();
    } catch (error) {
      return `could not be started: ${toReason(error)}`;
    }
    const identity = identify(child.pid);
    this.#process = identity;
    this.#observer.processChanged();
    void this.#becomeReady(child);
    await child.exited;
    // Remaining child processes would keep its ports and data in use.
    if (identity !== undefined) await stopSession(identity, 0);
    const end = child.signalCode ? `was killed by ${child.signalCode}` : `exited with code ${child.exitCode}`;
    // Linux sends SIGKILL when memory runs out, which leaves nothing in the log. Docker reports it as code 137.
    const wasKilled = child.signalCode === 'SIGKILL' || child.exitCode === 137;
    const hint = wasKilled && this.#state === 'starting' ? ' (which usually means too little memory)' : '';
    return `${end}${hint}${await this.#removeContainer()}`;
  }

  /** Removes the container if its client was killed. Returns the reason if that fails; the next start tries again. */
  async #removeContainer(): Promise<string> {
    const { container } = this.part;
    try {
      if (container !== undefined) await removeContainers([container]);
      return '';
    } catch (error) {
      return `, but its container remains: ${toReason(error)}`;
    }
  }

  #spawn(): Bun.Subprocess {
    const log = openLog(this.#instance, this.part.name);
    try {
      // Ctrl-C in the terminal must not reach the part.
      return Bun.spawn([...this.part.command], {
        cwd: this.#instance.root,
        env: { ...process.env, ...this.part.env },
        stdio: ['ignore', log.fd, log.fd],
        detached: true,
      });
    } finally {
      log.close();
    }
  }

  async #becomeReady(child: Bun.Subprocess): Promise<void> {
    const isRunning = () => child.exitCode === null && child.signalCode === null;
    let reportAtMs = performance.now() + firstProgressMs;
    while (isRunning()) {
      const succeeded = await this.#probe();
      if (succeeded && isRunning()) {
        this.#readySinceMs = performance.now();
        if (this.#state === 'starting') this.#enter('ready');
        return;
      }
      const progress = await withinProbeTime(this.part.readProgress?.());
      if (progress !== undefined) this.#progressMs = performance.now();
      if (progress !== undefined && this.#progressMs >= reportAtMs && this.#state === 'starting') {
        reportAtMs = this.#progressMs + progressEveryMs;
        this.#enter('starting', progress);
      }
      await Promise.race([Bun.sleep(probeEveryMs), child.exited]);
    }
  }

  async #probe(): Promise<boolean> {
    return (await withinProbeTime(this.part.probe(AbortSignal.timeout(probeTimeoutMs)))) ?? false;
  }

  #enter(state: PartState, detail?: string): void {
    this.#state = state;
    this.#observer.stateChanged({ part: this.part.name, state, ...(detail !== undefined && { detail }) });
    this.#changes.dispatchEvent(new Event('change'));
  }

  /** Resolves when the condition holds or on timeout. Checks it after every change of state. */
  #until(condition: () => boolean, timeout?: AbortSignal): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const done = new AbortController();
    const check = () => {
      if (!condition() && !timeout?.aborted) return;
      done.abort();
      resolve();
    };
    this.#changes.addEventListener('change', check, { signal: done.signal });
    timeout?.addEventListener('abort', check, { signal: done.signal });
    check();
    return promise;
  }
}

/** Returns undefined if the answer fails or is late. */
const withinProbeTime = <Answer>(answer: Promise<Answer> | undefined): Promise<Answer | undefined> =>
  Promise.race([answer?.catch(() => undefined), Bun.sleep(probeTimeoutMs).then(() => undefined)]);
