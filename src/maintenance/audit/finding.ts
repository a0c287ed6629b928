/**
 * - `missing`: an object of a plan has no document with its id and the plan's routing.
 * - `stale`, `ahead`: the document has an earlier or later revision than the plan.
 * - `differs`: the document has the plan's revision, but different content.
 * - `surplus`: a document that belongs to no plan.
 * - `orphan`: a child whose parent document cannot be found.
 * - `missing-revision`: a revision in the Redis stream of changes that is missing from the history.
 */
export type Kind = (typeof kinds)[number];

export const kinds = [
  'missing',
  'stale',
  'ahead',
  'differs',
  'surplus',
  'orphan',
  'missing-revision',
] as const;

/** A difference between Redis and the search index or the history. */
export interface Finding {
  readonly kind: Kind;
  /** The key of the plan that contains the object, or that the document names; empty if it names none. */
  readonly plan: string;
  /** The document's `_id`. Undefined for a finding of the kind `missing-revision`. */
  readonly objectId: string | undefined;
  /** The plan by which the document is routed, or should be. */
  readonly routing: string;
  /** The expected revision, in decimal digits. */
  readonly expected: string | undefined;
  /** The version in the index. */
  readonly found: number | undefined;
}

/** Numbers of compared items, and of findings. */
export interface Counts {
  /** Plans whose documents were compared. */
  plans: number;
  /** Existing plans that were not compared, because the index may still lack them. */
  pending: number;
  /** Plans that the index has rejected, including deleted ones. They were not compared. */
  failed: number;
  /** Documents in the index. */
  documents: number;
  /** Revisions that were looked up in the history. */
  revisions: number;
  readonly findings: Record<Kind, number>;
}
