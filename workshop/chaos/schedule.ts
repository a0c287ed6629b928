import { failureNames } from '../../local/failover.ts';
import { nodes } from '../../local/instance.ts';
import { type Fault, targets } from './faults.ts';
import { makeRandom, type Random } from './random.ts';

/** A fault with its time. */
export interface PlannedFault extends Fault {
  /** Since the start of the run. */
  readonly atMs: number;
  /** Duration until the fault is reverted; 0 for a kill. */
  readonly forMs: number;
}

const firstFaultMs = 5_000;
const intervalMs = [5_000, 13_000] as const;

/**
 * Returns all faults of a run in order of time. They depend only on the seed and the length. Every target is used once,
 * in random order, before any is used again; the same holds for the kinds of fault of each target. Faults overlap, but
 * never on the same part. The last fault lasts until the end of the run.
 */
export function makeSchedule(seed: number, lengthMs: number): PlannedFault[] {
  const random = makeRandom(seed);
  const drawTarget = makeDeck(
    random,
    targets.map((target) => ({ ...target, drawKind: makeDeck(random, target.kinds) })),
  );
  const draw = () => {
    const { drawKind, choose, lastsMs, startsMs } = drawTarget();
    const kind = drawKind();
    return {
      kind,
      ...choose(random),
      forMs: kind === 'kill' ? 0 : random.integer(...lastsMs),
      recoversMs: ['kill', 'restart', 'wipe'].includes(kind) ? startsMs : 2_000,
    };
  };
  const busyUntilMs = new Map<string, number>();
  const planned: PlannedFault[] = [];
  const waiting: ReturnType<typeof draw>[] = [];
  for (let atMs = firstFaultMs; ; atMs += random.integer(...intervalMs)) {
    const isFree = (fault: Fault) =>
      listAffectedParts(fault).every((part) => (busyUntilMs.get(part) ?? 0) <= atMs);
    let next = waiting.find(isFree);
    for (; next === undefined; next = waiting.find(isFree)) waiting.push(draw());
    waiting.splice(waiting.indexOf(next), 1);
    const { recoversMs, ...fault } = next;
    const untilMs = atMs + fault.forMs;
    if (untilMs > lengthMs) break;
    planned.push({ ...fault, atMs });
    for (const part of listAffectedParts(fault)) busyUntilMs.set(part, untilMs + recoversMs);
  }
  // The last fault lasts until the end.
  return planned.map((fault, i) =>
    i === planned.length - 1 ? { ...fault, atMs: lengthMs - fault.forMs } : fault,
  );
}

/**
 * Adds a fault in which Redis loses all its data. It comes early, because earlier writes cannot be checked for losses.
 */
export function withEmptyRedis(schedule: readonly PlannedFault[], lengthMs: number): PlannedFault[] {
  const wipe: PlannedFault = { kind: 'wipe', parts: ['redis'], atMs: lengthMs / 4, forMs: 1_000 };
  return [...schedule, wipe].toSorted((a, b) => a.atMs - b.atMs);
}

/** Each delay is below the engine's timeout or heartbeat, so that its connections stay open. */
const slowEngines = [
  { parts: nodes, slowMs: 5_000 },
  { parts: ['redis'], slowMs: 300 },
  { parts: ['rabbitmq'], slowMs: 3_000 },
];

/** Adds faults that make one engine after the other slow, each for a sixth of the run, and at most for 30 seconds. */
export function withSlowEngines(schedule: readonly PlannedFault[], lengthMs: number): PlannedFault[] {
  const slow = slowEngines.map((engine, position) => ({
    kind: 'slow' as const,
    ...engine,
    atMs: ((position + 1) * lengthMs) / 4,
    forMs: Math.min(lengthMs / 6, 30_000),
  }));
  return [...schedule, ...slow].toSorted((a, b) => a.atMs - b.atMs);
}

const failoverEveryMs = 20_000;

/** Replaces the faults of a single Redis by those of one with replicas. */
export function withFailovers(
  schedule: readonly PlannedFault[],
  seed: number,
  lengthMs: number,
): PlannedFault[] {
  const draw = makeDeck(makeRandom(seed), failureNames);
  const others = schedule.filter((planned) => !listAffectedParts(planned).includes('redis'));
  const failovers = Array.from({ length: Math.floor(lengthMs / failoverEveryMs) }, (_, i) => ({
    kind: 'failover' as const,
    from: draw(),
    parts: ['redis'],
    atMs: i * failoverEveryMs + firstFaultMs,
    forMs: 1_000,
  }));
  return [...others, ...failovers].toSorted((a, b) => a.atMs - b.atMs);
}

/** Returns the parts that a fault affects; for a connection, both ends. */
export function listAffectedParts({ from, parts }: Fault): readonly string[] {
  return from === undefined ? parts : [from, ...parts];
}

/** Returns a function that draws the items in random order, each once before any is repeated. */
function makeDeck<T>(random: Random, items: readonly T[]): () => T {
  let left: T[] = [];
  return () => {
    if (left.length === 0) left = random.shuffled(items);
    const item = left.pop();
    if (item === undefined) throw new Error('The deck is empty.');
    return item;
  };
}
