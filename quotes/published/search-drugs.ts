/** The package's drug search. It is apart from the operations, because the page loads its search only on demand. */

import { HttpProblemError } from '../../src/routes/answer.ts';
import { noDrugNames } from '../quoting/refusals.ts';
import { openSearch } from '../rules/drugs/search.ts';
import type { PublishedMarkets } from './markets.ts';

export async function searchDrugs(markets: PublishedMarkets, query: string) {
  const { q, limit: asked = '10', ...unknown } = Object.fromEntries(new URLSearchParams(query));
  const limit = Number(asked);
  if (
    q === undefined ||
    !Number.isInteger(limit) ||
    limit < 1 ||
    limit > 100 ||
    Object.keys(unknown).length > 0
  ) {
    const detail = 'A drug search takes only q, the text to search for, and a limit from 1 to 100.';
    throw new HttpProblemError('malformed-parameter', { detail });
  }
  const search = await markets.indexDrugs('search', openSearch);
  if (search === undefined) throw new HttpProblemError('not-found', { detail: noDrugNames });
  return { items: search(q, limit) };
}
