import { inGroups } from '../../lib/groups.ts';
import type { Store } from '../../store/connection.ts';
import { type DueRevision, readKept } from '../../store/indexing/audit.ts';
import type { IndexReader } from './index-reader.ts';
import type { RecheckResult } from './recheck.ts';

const batchRevisions = 200;

/** Returns the revisions without a document in the history. */
export async function findUnkept(
  reader: IndexReader,
  revisions: readonly DueRevision[],
): Promise<DueRevision[]> {
  // Clients find revisions by their plan, so a document that this search does not find is missing for them.
  const query = {
    bool: {
      filter: [
        { ids: { values: revisions.map(({ revision }) => revision) } },
        { terms: { plan: [...new Set(revisions.map(({ plan }) => plan))] } },
      ],
    },
  };
  const found = new Map<string, unknown>();
  for await (const { documents } of reader.scan(query, ['plan'])) {
    for (const { id, source } of documents) found.set(id, source['plan']);
  }
  return revisions.filter(({ plan, revision }) => found.get(revision) !== plan);
}

/** Checks these revisions again. Yields those that should still be in the history, but are missing. */
export async function* recheckUnkept(
  store: Store,
  reader: IndexReader,
  flagged: readonly DueRevision[],
): AsyncGenerator<RecheckResult<DueRevision>> {
  for (const batch of inGroups(flagged, batchRevisions)) {
    const pages = await Promise.all(
      batch.map(({ revision }) => readKept(store, `${BigInt(revision) - 1n}`, revision)),
    );
    const due = pages.flatMap((page) => page?.revisions ?? []);
    for (const flagged of await findUnkept(reader, due)) {
      const { plan, revision } = flagged;
      const finding = {
        kind: 'missing-revision',
        plan,
        objectId: undefined,
        routing: plan,
        expected: revision,
        found: undefined,
      } as const;
      yield { flagged, findings: [finding] };
    }
  }
}
