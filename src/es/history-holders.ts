import { isQualified } from '../keys.ts';
import type { Search } from './client.ts';
import { type HistoryDocument, type RevisionFilter, toQuery } from './history-index.ts';
import { type PageBounds, readHits } from './pages.ts';

/** The organizations that have had a plan with one ID. */
export interface FormerHolders {
  readonly orgs: readonly string[];
  /** Whether two of them have had it at the same time, as a qualified key shows. */
  readonly isShared: boolean;
}

/**
 * Lists up to `bounds.limit` organizations that have revisions which match, as of the last refresh. Throws
 * `Failure('unavailable')`.
 */
export async function findFormerHolders(
  search: Search,
  filter: RevisionFilter,
  bounds: PageBounds,
): Promise<FormerHolders> {
  const { items } = await readHits<Pick<HistoryDocument, 'plan' | 'org'>>(search, bounds, {
    index: search.names.history,
    // The repair of a document that belongs to no plan is recorded without an organization.
    query: { bool: { filter: toQuery(filter), must_not: { term: { org: '' } } } },
    collapse: { field: 'org' },
    // A qualified key sorts after its ID, so it represents an organization that has had both.
    sort: [{ plan: 'desc' }],
    _source: ['plan', 'org'],
  });
  const found = items.flatMap(({ _source }) => _source ?? []);
  return { orgs: found.map(({ org }) => org), isShared: found.some(({ plan }) => isQualified(plan)) };
}
