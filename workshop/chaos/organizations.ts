/** The size of a plan. */
export interface PlanSize {
  /** Number of services that never leave the plan. */
  readonly services: number;
  /** Number of words in the name of each service: at most 110, of 33 bytes. */
  readonly words: number;
}

/** An organization and the workload of its clients. */
export interface Organization {
  readonly org: string;
  readonly clients: number;
  /** Sizes of each client's plans. */
  readonly sizes: readonly PlanSize[];
  /** The minimum time between the starts of two writes of a client. The default is 400 ms. */
  readonly everyMs?: number;
}

/** Maximum write rate of each client, so that two cores can index everything. */
export const bytesPerS = 65_536;

const some = (count: number, services: number, words: number): PlanSize[] =>
  Array.from({ length: count }, () => ({ services, words }));

/**
 * One organization has only small plans, one has a few larger ones, one has plans of up to 1 MB, and one keeps editing
 * its only plan.
 */
export const organizations: readonly Organization[] = [
  { org: 'small.example', clients: 3, sizes: some(8, 1, 0) },
  { org: 'mixed.example', clients: 3, sizes: [...some(6, 1, 0), ...some(1, 12, 30), ...some(1, 60, 55)] },
  { org: 'large.example', clients: 2, sizes: [...some(4, 1, 0), ...some(2, 120, 65), ...some(2, 245, 110)] },
  { org: 'editing.example', clients: 1, sizes: some(1, 1, 0), everyMs: 100 },
];
