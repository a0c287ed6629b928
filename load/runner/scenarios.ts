import type { Arrivals, Loops, Ramp } from './options.ts';

/** Runs the iteration with this number on one VU. */
export type Iterate = (number: number) => Promise<void>;

/** What a scenario runs on. */
export interface Run {
  /** The VUs that were started beforehand. */
  readonly vus: readonly Iterate[];
  startVu(): Promise<Iterate>;
  /** Called for each iteration that was due, but did not start. */
  onDropped(): void;
  /** Prevents further iterations when it is aborted. */
  readonly signal: AbortSignal;
}

const tickMs = 2;
/** How long iterations may continue after the end of their scenario. */
const graceMs = 30_000;

export function runScenario(executor: Arrivals | Loops, run: Run): Promise<void> {
  return 'ramps' in executor ? runArrivals(executor, run) : runLoops(executor, run);
}

/** Like k6, drops an iteration that finds no idle VU, and then starts one more VU for later ones. */
async function runArrivals(
  { ramps, maxVus }: Arrivals,
  { vus, startVu, onDropped, signal }: Run,
): Promise<void> {
  const idle = [...vus];
  const running = new Set<Promise<unknown>>();
  let spareVus = maxVus - vus.length;
  let isStartingVu = false;
  let started = 0;

  async function arrive(): Promise<void> {
    const iterate = idle.pop();
    if (iterate !== undefined) {
      await iterate(started++);
      idle.push(iterate);
      return;
    }
    onDropped();
    if (isStartingVu || spareVus === 0) return;
    isStartingVu = true;
    spareVus -= 1;
    idle.push(await startVu());
    isStartingVu = false;
  }

  const beganMs = performance.now();
  const endMs = ramps.reduce((sum, { forMs }) => sum + forMs, 0);
  let arrived = 0;
  for (let elapsedMs = 0; elapsedMs < endMs && !signal.aborted; await Bun.sleep(tickMs)) {
    elapsedMs = Math.min(performance.now() - beganMs, endMs);
    for (const due = countDue(ramps, elapsedMs); arrived < due; arrived += 1) {
      const arrival = arrive().finally(() => running.delete(arrival));
      running.add(arrival);
    }
  }
  await Promise.race([Promise.all(running), Bun.sleep(graceMs)]);
}

/** Returns how many iterations must have started after this time. */
export function countDue(ramps: readonly Ramp[], elapsedMs: number): number {
  let leftMs = elapsedMs;
  return ramps.reduce((due, { from, to, forMs }) => {
    const ms = Math.min(leftMs, forMs);
    if (ms === 0) return due;
    leftMs -= ms;
    const average = from + ((to - from) * ms) / forMs / 2;
    return due + (average * ms) / 1_000;
  }, 0);
}

async function runLoops({ iterations, forMs }: Loops, { vus, onDropped, signal }: Run): Promise<void> {
  const endsMs = performance.now() + forMs;
  let started = 0;
  const loop = async (iterate: Iterate) => {
    while (started < iterations && performance.now() < endsMs && !signal.aborted) await iterate(started++);
  };
  await Promise.race([Promise.all(vus.map(loop)), Bun.sleep(forMs + graceMs)]);
  if (Number.isFinite(iterations) && !signal.aborted) for (; started < iterations; started += 1) onDropped();
}
