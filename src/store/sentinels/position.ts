/** Decides which Redis server has every confirmed write. PROTOCOL.md has the rule, and workshop/model/replicas/ checks it. */

/** The hash in database 0 that has a server's position. All stores share it, because a copy replaces them all. */
export const positionKey = 'planbase:position';

/** How far the data of a server goes. */
export interface Contents {
  /**
   * The replication offset of its last write under each replication ID. A primary gets a new ID whenever it starts or
   * is promoted, so the writes under one ID form one line.
   */
  readonly position: Readonly<Record<string, number>>;
  /** The last sequence number of this installation's store, which follows the clock; 0 if it has none. */
  readonly number: number;
  /** Whether any database has a key. */
  readonly hasKeys: boolean;
}

export const hasPosition = ({ position }: Contents): boolean => Object.keys(position).length > 0;

/** Whether `server` has every write of `other`. Redis makes this test, too, but cannot after a restart. */
export function includes(server: Contents, other: Contents): boolean {
  // Data has no position if it has the store format 3 or an earlier one, or was written without Sentinels.
  if (!hasPosition(other)) return server.number >= other.number && (server.hasKeys || !other.hasKeys);
  return Object.entries(other.position).every(([id, offset]) => (server.position[id] ?? -1) >= offset);
}

/**
 * Whether `server` has every confirmed write, because it has all the data of a second server. An empty server may have
 * lost its disk, and its writes with it. So one without a position counts only together with the third.
 */
export function isComplete(server: Contents, others: readonly Contents[]): boolean {
  const included = others.filter((other) => includes(server, other));
  return included.length > 1 || included.some(hasPosition);
}
