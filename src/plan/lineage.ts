/**
 * Decides which of a plan's revisions are lost. A lost revision is in the history, but Redis (the store) has continued
 * without it, for example after a restore from a backup.
 *
 * Each revision names the one that it replaced, its `base`. So the revisions form a tree, and the store has kept those
 * that are ancestors of its current revision. If the `recover` command has copied a lost revision (`copyOf`), the
 * original and its ancestors count as kept, too.
 *
 * A revision has no known base if the history lacks it, or if it created a plan of which Redis had no record. That does
 * not prove that older revisions are lost. So its base is assumed to be the next older revision that the store is not
 * known to have skipped.
 */

export interface Link {
  readonly revision: number;
  /** Absent if the history lacks the revision, so that only its number is known. */
  readonly operation?: string;
  readonly base?: number;
  readonly copyOf?: number;
}

/**
 * Whether the store as a whole had already lost a revision when it committed a later one. Pass `Infinity` as `later` to
 * ask about the present.
 */
export type WasSkipped = (revision: number, later: number) => boolean;

export class Lineage {
  /** The plan's revision in the store. If the store has none, the revision of its latest deletion that is not lost. */
  readonly current: number | undefined;
  /** The revisions that are not lost. */
  readonly kept: ReadonlySet<number>;
  readonly #links = new Map<number, Link>();
  readonly #bases = new Map<number, number | undefined>();

  /**
   * @param links of one plan, in any order
   * @param stored the plan's revision in the store; 0 if it has none
   */
  constructor(links: readonly Link[], stored: number, wasSkipped: WasSkipped = () => false) {
    const named = [stored, ...links.flatMap(({ base = 0, copyOf = 0 }) => [base, copyOf])];
    for (const revision of named) if (revision > 0) this.#links.set(revision, { revision });
    for (const link of links) this.#links.set(link.revision, link);

    const older: Link[] = [];
    for (const link of [...this.#links.values()].sort((a, b) => a.revision - b.revision)) {
      this.#bases.set(link.revision, link.base || assumeBase(link, older, wasSkipped)?.revision);
      older.push(link);
    }
    const deletion = older.findLast(
      ({ operation, revision }) => operation === 'delete' && !wasSkipped(revision, Infinity),
    );
    this.current = stored || deletion?.revision;
    this.kept = this.listAncestors(this.current);
  }

  /** Returns a revision and all its ancestors, depth first. */
  listAncestors(revision: number | undefined): Set<number> {
    const ancestors = new Set<number>();
    const waiting = [revision];
    while (waiting.length > 0) {
      const next = waiting.pop();
      if (next === undefined || ancestors.has(next)) continue;
      ancestors.add(next);
      // `copyOf` is pushed last and so visited first, because a copy has the values of its original.
      waiting.push(this.#bases.get(next), this.#links.get(next)?.copyOf);
    }
    return ancestors;
  }
}

/** @param older the plan's revisions below the link, oldest first */
function assumeBase(link: Link, older: readonly Link[], wasSkipped: WasSkipped): Link | undefined {
  // A stored revision may have neither `base` nor `copyOf`. It is then assumed to follow the one before it.
  const isUnlinked = link.operation !== undefined && link.base === undefined;
  return older.findLast(({ revision }) => isUnlinked || !wasSkipped(revision, link.revision));
}
