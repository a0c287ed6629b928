/**
 * Follows the commits of the whole store back from its head, by their `previous`. A revision that this chain passes over
 * is skipped: Redis went on without it, although `recover` may have copied it since. Where the history lacks a commit,
 * the chain has a gap, and continues with the next older revision.
 */
import type { Commit } from '../../es/history-links.ts';

type Step = Pick<Commit, 'revision' | 'previous'>;

/** A commit that passes over the revisions between its `previous` and itself. */
interface Skip extends Step {
  /** False if the store has lost this commit, too. */
  readonly isOnChain: boolean;
}

export class Chain {
  /** The revision to which the commits so far lead back. */
  reached: number;
  gapCount = 0;
  readonly #born: number;
  readonly #skips: Skip[] = [];
  /** Stands for the store's next commit, which follows its head. */
  readonly #next: Skip;
  #last: Skip;

  /**
   * @param born the first number of this Redis, which has lost all earlier ones
   * @param highest the highest revision that will be added
   */
  constructor({ head, born, highest }: Readonly<Record<'head' | 'born' | 'highest', number>>) {
    this.reached = head;
    this.#born = born;
    this.#next = { revision: highest + 1, previous: head, isOnChain: true };
    this.#last = this.#next;
  }

  /** Adds the commit with the next lower revision. Returns whether it is on the chain. */
  add({ revision, previous }: Step): boolean {
    if (this.#last.previous < revision) this.#skips.push(this.#last);
    const isOnChain = revision <= this.reached && revision >= this.#born;
    if (revision < this.reached) this.gapCount += 1;
    if (isOnChain) this.reached = previous;
    this.#last = { revision, previous, isOnChain };
    return isOnChain;
  }

  /** Whether the store had lost a revision when it committed a later one. */
  readonly wasSkipped = (revision: number, later: number): boolean => {
    if (revision < this.#born && later >= this.#born) return true;
    // A lost commit says nothing about those on the chain. If its clock was ahead, it even seems to pass over them.
    return this.#listSkips(revision).some(
      (skip) => skip.revision <= later && (skip.isOnChain || this.isSkippedSince(later, 0)),
    );
  };

  /** Whether the store has skipped a revision, and did so after the number `since`. */
  isSkippedSince(revision: number, since: number): boolean {
    if (Math.max(revision, since) < this.#born) return true;
    return this.#listSkips(revision).some(
      (skip) => skip === this.#next || (skip.isOnChain && skip.revision > since),
    );
  }

  #listSkips(revision: number): Skip[] {
    return this.#skips.filter((skip) => skip.previous < revision && revision < skip.revision);
  }
}
