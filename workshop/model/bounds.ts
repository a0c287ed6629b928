/** The size of the explored world, and the faults that may happen in it. */
export type Bounds = {
  readonly [Name in keyof typeof minimal]: (typeof minimal)[Name] extends boolean ? boolean : number;
};

/** The smallest world, without faults. */
export const minimal = {
  /** One or two; each has its own root document. */
  plans: 1,
  /** 1: both plans are routed to the same shard, where an id is a single document. 2: each plan has its own shard. */
  shards: 1,
  /** Objects that may move between the plans. */
  children: 1,
  /**
   * The two plans belong to two organizations, and have the same ID. The first child then stands for the bare key of
   * that ID, and each plan's own root for its qualified key. A new plan's own document takes the bare key if it is free.
   */
  sharesId: false,
  commits: 2,
  consumers: 1,
  /** Plans in one batch of a consumer. */
  batch: 1,
  /** Joint messages, which announce all plans and are acknowledged when all are finished. */
  jointMessages: 0,
  /** Elasticsearch may forget deletions at any time. */
  forgetsDeletes: false,
  /** The sweeper may forget deleted plans and removed objects whenever the protocol allows it. */
  sweepForgets: false,
  /** Messages may be lost, and old ones published again. */
  hostileQueue: false,
  /** Consumers may die. */
  crashes: false,
  /** A bulk may fail after any part of it was executed. The same process then reads and writes the plan again. */
  bulkFails: false,
  /** The documents of a bulk are written one by one in any order, not all at once. */
  bulkByDocument: false,
  /** Searches see writes only after a refresh. */
  refreshes: false,
  /** Also check that a plan advances if it is edited during every write. */
  endlessEdits: false,
  antiEntropy: false,
  /** Unnecessary repairs, because anti-entropy compared Redis and the index at different times. */
  needlessRepairs: 0,
  /** Maximum number of rebuilds. */
  rebuilds: 0,
  /** A rebuild may be abandoned. */
  abandons: false,
  /** Commits with content that Elasticsearch rejects until its mapping is repaired. */
  refusals: 0,
  /** Commits with content that only the generations of rebuilds reject. */
  nextRefusals: 0,
  /** Consumers of the history. Without any, history, relay and trimming are not modelled. */
  historyConsumers: 0,
  /** Revisions that the history rejects. */
  historyRefusals: 0,
  /** How often somebody removes the history index. */
  historyWipes: 0,
  /** How often somebody removes the live index. */
  wipes: 0,
  /** How often Redis loses all data. */
  empties: 0,
  /** How often a replica takes over, without the writes that it has not received. */
  failovers: 0,
  /** Redis may lose its last writes once. */
  rewinds: false,
  /** Documents that somebody else changes or removes in the index. */
  tampers: 0,
};

/** Objects are numbered: first the root of each plan, then the children. */
export function objectCount(bounds: Bounds): number {
  return bounds.plans + bounds.children;
}

/** Whether the index can be ahead of Redis. Only then are plans touched. */
export const isAheadPossible = (bounds: Bounds): boolean => bounds.rewinds || bounds.tampers > 0;

/** Returns the maximum number of changes in Redis, including touches. */
export function changeCapacity(bounds: Bounds): number {
  return bounds.commits + (bounds.rewinds ? bounds.plans * 2 : 0) + bounds.tampers * 2;
}

/** Whether there is another state of Redis that may replace the present one: on its disk, or in its replicas. */
export const hasOtherRedis = ({ rewinds, failovers }: Bounds): boolean => rewinds || failovers > 0;

/** Whether the first generation can be replaced. Only then do epochs and ranges matter. */
export const isLiveReplaced = (bounds: Bounds): boolean => bounds.rebuilds > 0 || isLiveLost(bounds);

/** Whether the index reconciler may have to create the live generation again. */
export const isLiveLost = ({ wipes, empties }: Bounds): boolean => wipes + empties > 0;

/** Whether a fault can leave a plan pending without a message: a message is lost, a plan fails, or data is lost. */
export function mayNeedOverdueClaims(bounds: Bounds): boolean {
  const mayFail = bounds.refusals + bounds.nextRefusals > 0;
  return bounds.hostileQueue || mayFail || hasOtherRedis(bounds) || isLiveLost(bounds);
}

/** Returns the maximum number of generations at the same time. */
export function generationCount(bounds: Bounds): number {
  return bounds.rebuilds > 0 ? 2 : 1;
}
