/**
 * The household that a broker has saved for a client. It is stored whole, and whatever differs from the export is the
 * broker's change. Each newer export is merged into it, so everything else stays up to date.
 */
import { findFacts, findSavedYear, listConflicts } from './household.ts';
import { toId } from './id.ts';
import type { Conflict, Listed, Saved, SavedClient } from './list.ts';
import { findMembers, merge, type Topic } from './merge.ts';
import { listAccepted, listProblemKeys } from './problems.ts';

/** Returns the next version of a client's saved household. */
export function toNextVersion(client: Pick<SavedClient, 'listed' | 'saved'>, next: Saved): Saved {
  const { versions = [] } = client.saved ?? {};
  const planYear = findSavedYear(next);
  const conflicts = listConflicts(client, planYear);
  const members =
    next.members ?? findMembers(findFacts({ saved: next }, planYear).query, findFacts(client, planYear));
  return {
    conflicts,
    accepted: listAccepted(client),
    ...next,
    members,
    versions: [...versions, toId(versions.at(-1), next)],
  };
}

const toInput = (listed: Listed | undefined): string =>
  JSON.stringify([listed?.planYear, listed?.query, listed?.planId, listed?.members, listProblemKeys(listed)]);

/** Returns the client's saved household with the same changes on top of a newer export. */
export function rebase(client: SavedClient, listed: Listed | undefined): Saved | undefined {
  const { saved } = client;
  if (saved === undefined || listed === undefined || toInput(listed) === toInput(client.listed)) return saved;
  const { planYear, problems } = listed;
  const merged = merge(
    findFacts({ listed: client.listed }, planYear),
    findFacts(client, planYear),
    findFacts({ listed }, planYear),
    problems.length > 0,
  );
  const known = listProblemKeys(client.listed);
  const conflicts = new Set<Conflict>([...listConflicts(client, planYear), ...merged.conflicts]);
  if (listProblemKeys(listed).some((text) => !known.includes(text))) conflicts.add('problems');
  return {
    ...saved,
    query: `${merged.query}`,
    members: merged.members,
    planYear,
    conflicts: [...conflicts],
    accepted: listAccepted(client),
  };
}

const descendsFrom = (one: Saved, { versions = [] }: Saved): boolean =>
  versions.length > 0 && versions.every((version) => one.versions?.includes(version));

/** Combines a client's saved household with that in a copy of the list. Both must be on top of this export. */
export function combine(
  own: Saved,
  copy: Saved,
  listed: Listed | undefined,
): { saved: Saved; conflicts: Topic[] } {
  if (descendsFrom(own, copy)) return { saved: own, conflicts: [] };
  if (descendsFrom(copy, own)) return { saved: copy, conflicts: [] };
  if (own.query === copy.query && !own.versions && !copy.versions) return { saved: own, conflicts: [] };
  const planYear = Math.max(findSavedYear(own), findSavedYear(copy));
  const read = (saved?: Saved) => findFacts({ listed, saved }, planYear);
  const merged = merge(read(), read(own), read(copy));
  const saved: Saved = {
    ...own,
    query: `${merged.query}`,
    members: merged.members,
    planYear,
    versions: [...new Set([...(own.versions ?? []), ...(copy.versions ?? [])])],
  };
  return { saved, conflicts: merged.conflicts };
}
