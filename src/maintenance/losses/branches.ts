/**
 * Groups the revisions of a plan that Redis has lost into branches, as in version control. Whoever made the last write
 * of a branch had seen its earlier ones, so only that write needs to come back. A plan has several branches if Redis
 * has lost data several times. "Lost writes" in src/store/PROTOCOL.md has an example.
 */

import type { HistorySummary } from '../../es/history-index.ts';
import { Lineage, type WasSkipped } from '../../plan/lineage.ts';
import { findSettled } from './reasons.ts';

export interface Branch {
  readonly last: HistorySummary;
  /** The newest revision with the content of `last`: `last` itself, or a repair or recovery that repeated it. */
  readonly newest: number;
  /** All revisions of the branch that the history has, the last one first. */
  readonly writes: readonly HistorySummary[];
  /** The revision from which the branch started; undefined if there was none. */
  readonly fork: number | undefined;
  /** The writes to the plan that were made without knowledge of this branch, oldest first. */
  readonly rivals: readonly HistorySummary[];
  /** Whether recovering the branch would overwrite one of its `rivals`. */
  readonly isOvertaken: boolean;
}

/**
 * Returns the branches that no operator has accepted as lost or applied (see `reasons.ts`), newest first.
 *
 * @param revisions the revisions of one plan, in any order
 * @param stored the plan's revision in the store; 0 if it has none
 */
export function findBranches(
  revisions: readonly HistorySummary[],
  stored: number,
  wasSkipped: WasSkipped,
): Branch[] {
  const lineage = new Lineage(revisions, stored, wasSkipped);
  const known = new Map(revisions.map((each) => [each.revision, each]));
  const toKnown = (numbers: Iterable<number>) => [...numbers].flatMap((each) => known.get(each) ?? []);
  const settled = new Set(revisions.map(findSettled));
  const storedWrite = [...lineage.kept].find((each) => findSource(known.get(each)) === undefined);
  const others = new Set(lineage.kept);
  const branches: Branch[] = [];
  for (const [last, newest] of findEnds(known, lineage)) {
    const ancestors = lineage.listAncestors(last.revision);
    const hasSeenStored = storedWrite === undefined || ancestors.has(storedWrite);
    if (!settled.has(last.revision)) {
      branches.push({
        last,
        newest,
        writes: toKnown(ancestors).filter(({ revision }) => !others.has(revision)),
        fork: [...ancestors].find((each) => others.has(each)),
        rivals: toKnown(others)
          .filter((each) => !ancestors.has(each.revision) && findSource(each) === undefined)
          .sort((a, b) => a.revision - b.revision),
        isOvertaken: !hasSeenStored || branches.length > 0,
      });
    }
    for (const each of ancestors) others.add(each);
  }
  return branches;
}

/**
 * A repair (`touch`) and a recovered copy (`copyOf`) only repeat an earlier revision. Returns that revision; 0 for the
 * repair of a plan that Redis did not have, and undefined for an ordinary write.
 */
const findSource = (revision: HistorySummary | undefined): number | undefined =>
  revision?.operation === 'touch' ? revision.base : revision?.copyOf;

/** Returns the last write of each lost branch, newest first, each with the newest revision that repeats it. */
function findEnds(known: ReadonlyMap<number, HistorySummary>, lineage: Lineage): Map<HistorySummary, number> {
  const ends = new Map<HistorySummary, number>();
  const covered = new Set([0, ...lineage.kept]);
  for (const newest of [...known.values()].sort((a, b) => b.revision - a.revision)) {
    if (covered.has(newest.revision)) continue;
    const write = findOriginal(known, newest);
    if (covered.has(findSource(write) ?? write.revision)) continue;
    const ancestors = lineage.listAncestors(write.revision);
    for (const end of ends.keys()) if (ancestors.has(end.revision)) ends.delete(end);
    for (const each of ancestors) covered.add(each);
    ends.set(write, newest.revision);
  }
  return ends;
}

/** Follows repairs and copies back to the original write, or to the oldest of them that the history has. */
function findOriginal(known: ReadonlyMap<number, HistorySummary>, revision: HistorySummary): HistorySummary {
  const source = known.get(findSource(revision) ?? 0);
  return source === undefined ? revision : findOriginal(known, source);
}
