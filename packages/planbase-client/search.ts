import type { Schemas } from './contract.ts';
import { PlanbaseError } from './error.ts';

export type Hit = Omit<Schemas['SearchHit'], 'source' | 'innerHits'> & {
  /** Has only the fields of the hit's relation that `_source` selects. */
  source?: Schemas['HitSource'] & Record<string, unknown>;
  innerHits?: Record<string, { total: Schemas['SearchTotal']; hits: Hit[] }>;
};

export type SearchResult = Omit<Schemas['SearchResult'], 'hits'> & { hits: Hit[] };

export async function* readHits(
  search: (request: Schemas['SearchRequest']) => Promise<SearchResult>,
  request: Schemas['SearchRequest'],
): AsyncGenerator<Hit, void> {
  for (let next = {}; ; ) {
    const { hits, partial, reasons, cursor } = await search({ size: 100, ...request, paged: true, ...next });
    if (partial) throw new PlanbaseError('unavailable', `The search is incomplete (${reasons}). Try again.`);
    yield* hits;
    if (cursor === undefined) return;
    next = { cursor };
  }
}
