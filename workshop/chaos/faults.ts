import { nodes } from '../../local/instance.ts';
import { roleNames } from '../../local/parts.ts';
import type { Random } from './random.ts';

/**
 * - `kill`: SIGKILL; the supervisor restarts the part.
 * - `freeze`: SIGSTOP, later SIGCONT.
 * - `restart`: a graceful stop, later a start.
 * - `wipe`: SIGKILL, deletion of all data, later a start.
 * - `cut`: connections are closed and new ones refused.
 * - `hang`: connections stay open but transmit nothing; all data arrives late.
 * - `mute`: requests arrive and are executed; only the responses arrive late.
 * - `slow`: responses keep arriving, but each is up to `slowMs` late.
 * - `failover`: one of the failures of `local/failover.ts`, whose name is in `from`.
 */
type FaultKind = 'kill' | 'freeze' | 'restart' | 'wipe' | 'cut' | 'hang' | 'mute' | 'slow' | 'failover';

export interface Fault {
  readonly kind: FaultKind;
  /** The parts that fail, all at once. */
  readonly parts: readonly string[];
  /** Limits `cut`, `hang` and `mute` to connections from this part; without it, they affect all of `parts`. */
  readonly from?: string;
  /** The longest delay of a response during a `slow` fault. */
  readonly slowMs?: number;
}

/** A part, or several, that a fault can affect. The schedule uses every target once before it repeats any. */
export interface Target {
  readonly kinds: readonly FaultKind[];
  /** How long its parts take to start, approximately. */
  readonly startsMs: number;
  /** Duration of a fault, except of a kill. */
  readonly lastsMs: readonly [min: number, max: number];
  choose(random: Random): Omit<Fault, 'kind'>;
}

const apis = ['api', 'api-2'] as const;
const searchConsumers = ['search-consumer-1', 'search-consumer-2'] as const;

const anyKind = ['kill', 'freeze', 'restart', 'cut', 'hang', 'mute'] as const;
const short = [2_000, 12_000] as const;

/** All connections; those to Elasticsearch count as one. */
const connections: readonly Omit<Fault, 'kind'>[] = [
  ...apis.flatMap((api) => [
    { from: api, parts: ['redis'] },
    { from: 'clients', parts: [api] },
  ]),
  { from: 'relay', parts: ['redis'] },
  { from: 'relay', parts: ['rabbitmq'] },
  ...searchConsumers.map((from) => ({ from, parts: ['rabbitmq'] })),
  ...[...searchConsumers, 'history-consumer'].flatMap((from) =>
    [['redis'], nodes].map((parts) => ({ from, parts })),
  ),
];

const target = (startsMs: number, choose: Target['choose'], more: Partial<Target> = {}): Target => ({
  kinds: anyKind,
  startsMs,
  lastsMs: short,
  choose,
  ...more,
});

export const targets: readonly Target[] = [
  ...roleNames.map((role) => target(4_000, () => ({ parts: [role] }))),
  target(15_000, () => ({ parts: ['rabbitmq'] })),
  target(15_000, () => ({ parts: ['rabbitmq'] }), { kinds: ['wipe'], lastsMs: [500, 4_000] }),
  ...[1, 2, 3].map((count) =>
    target(30_000, (random) => ({ parts: random.shuffled(nodes).slice(0, count).toSorted() })),
  ),
  target(4_000, () => ({ parts: ['redis'] }), { lastsMs: [1_000, 6_000] }),
  // The issuer has no proxy, because its address is part of the tokens.
  target(4_000, () => ({ parts: ['issuer'] }), { kinds: ['kill', 'freeze', 'restart'] }),
  target(4_000, (random) => random.pick(connections), { kinds: ['cut', 'hang', 'mute'] }),
];

/** Describes a fault, such as `hang search-consumer-1 – redis`. */
export function describe({ kind, parts, from }: Fault): string {
  const ends = parts.join(' ');
  return `${kind} ${from === undefined ? ends : `${from} – ${ends}`}`;
}
