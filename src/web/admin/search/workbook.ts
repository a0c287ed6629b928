/** The search of all plans as a workbook: the same filters, order and columns, and all pages. */

import { count } from '../../../lib/count.ts';
import { toPrice } from '../../../plan/care/cost-sharing.ts';
import { toShownId } from '../../../plan/id.ts';
import { findKind } from '../../../plan/kind.ts';
import { type ItemColumn, type Sheet, toAboutSheet, toSheet } from '../../../sheets/sheet.ts';
import type { Query } from '../../address/query.ts';
import { listPlans, type PlanSummary } from '../../api.ts';
import { toVariantLabel } from '../../messages/levels.ts';
import { nameService, selectServices } from './plans.tsx';
import { listFilters, listSorts, readSearch, readSort, readWords } from './search.ts';

/** Each row takes a whole plan from the server, of up to 100 KB. */
export const maxDownloadedPlans = 1_000;

const columns: readonly ItemColumn<PlanSummary>[] = [
  { title: 'Plan', value: ({ planName, objectId }) => planName ?? objectId },
  { title: 'Plan ID', value: ({ objectId }) => toShownId(objectId) },
  { title: 'Metal level', value: ({ metalLevel }) => metalLevel },
  { title: 'Variant', value: ({ plan }) => plan && toVariantLabel(findKind(plan).variant) },
  { title: 'Insurer', value: ({ issuer }) => issuer },
  { title: 'Plan type', value: ({ planType }) => planType },
  { title: 'Market', value: ({ plan }) => plan?.market },
  { title: 'State', value: ({ state }) => state },
  { title: 'Year', value: ({ planYear }) => planYear },
  { title: 'Organization', value: ({ _org }) => _org },
  { title: 'Deductible', format: 'money', value: ({ plan }) => plan?.planCostShares.deductible },
  {
    title: 'Out-of-pocket maximum',
    format: 'money',
    value: ({ plan }) => plan?.planCostShares.outOfPocketLimit,
  },
];

export async function toSearchSheets(query: Query, place: string): Promise<Sheet[]> {
  const service = nameService(query);
  const prices = ({ plan }: PlanSummary) =>
    plan &&
    selectServices(plan, query)
      .map((each) => `${each.name}: ${toPrice(each)}`)
      .join('; ');
  const all = service === undefined ? columns : [...columns, { title: service, value: prices }];
  const rows: Sheet['rows'][number][] = [];
  let cursor: string | undefined;
  let meant: string | undefined;
  let total = 0;
  do {
    const page = await listPlans({
      ...readSearch(query),
      include: ['plan', 'total', 'meant'],
      limit: 20,
      ...(cursor !== undefined && { cursor }),
    });
    rows.push(...toSheet('', all, page.items).rows);
    ({ cursor, meant, total = 0 } = page);
  } while (cursor !== undefined && rows.length < maxDownloadedPlans);

  const filters = listFilters(query, readWords(query)).map(({ text }) => text);
  const counted = count(total, 'plan');
  const about = toAboutSheet([
    [
      'Plans',
      cursor === undefined
        ? `All ${count(rows.length, 'plan')} found`
        : `Only the first ${rows.length.toLocaleString('en-US')} of ${counted}. Add filters to get the others.`,
    ],
    [
      'Search',
      [meant ?? readWords(query), place, query.get('zipCode')].filter(Boolean).join(', ') || 'All plans',
    ],
    ['Filters', filters.join(', ') || 'None'],
    ['Variants', query.has('variant', 'all') ? 'All' : 'No cost-sharing reductions or off-exchange variants'],
    ['Sorted by', listSorts(query)[readSort(query)]],
  ]);
  return [{ ...toSheet('Plans', all, []), rows }, about];
}
