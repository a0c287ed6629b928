/**
 * The model of three Redis servers. At any moment, any server may be promoted, be pointed at any other, lose its link,
 * or restart. That includes all that Sentinels, freezes, and partitions can do. One server may also lose its disk.
 */

/** Each rule, in the words of PROTOCOL.md. Without any one of them, a confirmed write is lost. */
export const rules = {
  secondServer: 'a write is confirmed only when a second server has it',
  onDisk: 'both servers have it on disk',
  lock: 'no server gives a full copy by itself',
  startsLocked: 'a restart ends a permission',
  position: 'servers are compared by their positions, and not by the time of their last write',
  distrustEmpty: 'an empty server counts only together with the third',
  permissionEnds: 'a permission ends before another primary confirms a write',
} as const;
export type Rule = keyof typeof rules;

/** A write is its number and its replication ID. That ID is the number of the first write that the primary took. */
type Write = readonly [number: number, id: number];
type Log = readonly Write[];

export interface Server {
  readonly memory: Log;
  /** What a restart would find. After a copy, that is the former data, until the server has rewritten its file. */
  readonly oldFile: Log | null;
  /** The server that it is a replica of; null for a primary. */
  readonly follows: number | null;
  readonly isLinked: boolean;
  /** The replication ID of a primary that has taken a write. */
  readonly id: number | null;
  readonly mayCopy: boolean;
}

export interface State {
  readonly servers: readonly Server[];
  readonly writes: number;
  readonly confirmed: readonly number[];
  readonly hasLostDisk: boolean;
}

export interface Model {
  readonly maxWrites: number;
  /** Whether a copy reaches a server's disk only in a later step. */
  readonly hasSlowDisks: boolean;
  readonly without?: Rule | undefined;
}

type Step = readonly [name: string, after: State];

const empty: Server = { memory: [], oldFile: null, follows: 0, isLinked: false, id: null, mayCopy: false };
export const initialState: State = {
  servers: [{ ...empty, follows: null }, empty, empty],
  writes: 0,
  confirmed: [],
  hasLostDisk: false,
};

const startsWith = (log: Log, start: Log) => start.every(([number], at) => log[at]?.[0] === number);
const lacks = (log: Log, number: number) => !log.some(([each]) => each === number);

/** Returns the number of the last write under each replication ID, which stands for its offset. */
export const toPosition = (log: Log) => new Map(log.map(([number, id]) => [id, number]));

const includes = (log: Log, other: Log) =>
  toPosition(other)
    .entries()
    .every(([id, offset]) => (toPosition(log).get(id) ?? 0) >= offset);

/** Whether a primary with these writes may give a copy, given those of the replicas that wait for it. */
export function isComplete(log: Log, others: readonly Log[]): boolean {
  const included = others.filter((other) => includes(log, other));
  return included.length > 1 || included.some((other) => other.length > 0);
}

function change(state: State, at: number, changes: Partial<Server>): State {
  return { ...state, servers: state.servers.map((each, i) => (i === at ? { ...each, ...changes } : each)) };
}

/** Ends the links of a server, in both directions. If it is a primary afterward, it has a new replication ID. */
function reset(state: State, at: number, changes: Partial<Server>): State {
  const servers = state.servers.map((each) => (each.follows === at ? { ...each, isLinked: false } : each));
  return change({ ...state, servers }, at, { isLinked: false, id: null, ...changes });
}

/** The steps that need no second server. */
function* listOwnSteps(state: State, server: Server, at: number, model: Model): Generator<Step> {
  const { memory, oldFile, follows } = server;
  for (const target of [null, 0, 1, 2].filter((each) => each !== at)) {
    const name = target === null ? `${at} is promoted` : `${at} is pointed at ${target}`;
    yield [name, reset(state, at, { follows: target })];
  }
  const mayCopy = server.mayCopy && model.without === 'startsLocked';
  yield [`${at} restarts`, reset(state, at, { memory: oldFile ?? memory, oldFile: null, mayCopy })];
  if (!state.hasLostDisk)
    yield [`${at} loses its disk`, { ...reset(state, at, { ...empty, follows }), hasLostDisk: true }];
  if (oldFile !== null) yield [`${at} rewrites its file`, change(state, at, { oldFile: null })];
  if (follows !== null) return;
  // A primary may take a write without a replica, because `min-replicas-to-write` notices a lost link only late.
  if (state.writes < model.maxWrites) {
    const writes = state.writes + 1;
    const id = server.id ?? writes;
    const after = change(state, at, { id, memory: [...memory, [writes, id]] });
    yield [`${at} takes write ${writes}`, { ...after, writes }];
  }
  if (model.without === 'secondServer') yield confirm(state, at, memory, model);
  if (!server.mayCopy && isProven(state, server, at, model))
    yield [`${at} is allowed to give copies`, change(state, at, { mayCopy: true })];
}

function isProven({ servers }: State, primary: Server, at: number, { without }: Model): boolean {
  const replicas = servers.filter(({ follows }) => follows === at);
  if (replicas.some(({ isLinked }) => isLinked)) return true;
  const [own, others] = [primary.memory, replicas.map(({ memory }) => memory)];
  if (without === 'distrustEmpty') return others.some((other) => includes(own, other));
  const lastOf = (log: Log) => log.at(-1)?.[0] ?? 0;
  if (without === 'position' && others.some((other) => other.length > 0 && lastOf(own) >= lastOf(other)))
    return true;
  return isComplete(own, others);
}

/** Confirms all that a primary has. */
function confirm(state: State, at: number, log: Log, { without }: Model): Step {
  const confirmed = [...new Set([...state.confirmed, ...log.map(([number]) => number)])].sort();
  const servers = state.servers.map((each, i) =>
    i === at || without === 'permissionEnds' ? each : { ...each, mayCopy: false },
  );
  return [`${at} confirms its writes`, { ...state, servers, confirmed }];
}

/** The steps between a replica and the primary that it is pointed at. */
function* listLinkSteps(state: State, replica: Server, at: number, model: Model): Generator<Step> {
  const primary = state.servers[replica.follows ?? -1];
  if (replica.follows === null || primary?.follows !== null) return;
  const { memory } = primary;
  if (!replica.isLinked) {
    // Redis resumes only if it still knows the replica's offset, which it never does for an empty one that restarted.
    if (replica.memory.length > 0 && startsWith(memory, replica.memory))
      yield [`${at} resumes`, change(state, at, { isLinked: true })];
    const oldFile = model.hasSlowDisks ? (replica.oldFile ?? replica.memory) : null;
    const copied = { memory, oldFile, isLinked: true };
    if (primary.mayCopy || model.without === 'lock') yield [`${at} gets a copy`, change(state, at, copied)];
  } else if (replica.memory.length < memory.length) {
    yield [`${at} gets a write`, change(state, at, { memory: memory.slice(0, replica.memory.length + 1) })];
  } else if (model.without === 'onDisk' || (primary.oldFile === null && replica.oldFile === null)) {
    yield confirm(state, replica.follows, memory, model);
  }
}

export function* listSteps(state: State, model: Model): Generator<Step> {
  for (const [at, server] of state.servers.entries()) {
    yield* listOwnSteps(state, server, at, model);
    yield* listLinkSteps(state, server, at, model);
  }
}

/** Returns a confirmed write that no disk has, or that a primary lacks although it could confirm writes. */
export function findLost({ servers, confirmed }: State): number | undefined {
  const serving = servers.filter((_, at) => servers.some((each) => each.follows === at && each.isLinked));
  return confirmed.find(
    (number) =>
      servers.every(({ memory, oldFile }) => lacks(oldFile ?? memory, number)) ||
      serving.some(({ memory }) => lacks(memory, number)),
  );
}
