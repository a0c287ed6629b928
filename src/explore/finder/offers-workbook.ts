/** The finder's list as a workbook: the same filters, order and amounts, and all pages. */
import { type Price, toPrice } from '../../plan/cost-sharing.ts';
import { toServiceName } from '../../plan/service-words.ts';
import type { Quote, QuoteItem } from '../../plan/types.ts';
import { type ItemColumn, type Sheet, toAboutSheet, toSheet } from '../../plan-files/sheets/sheet.ts';
import { toCount, toShownId, toVariantLabel } from '../parts.tsx';
import { listTerms } from '../plan/terms.ts';
import { listOfferFigures } from './figures.ts';
import { listAssumptions } from './notes.tsx';
import { listTraits } from './offer-card.tsx';
import { features, kinds, postQuote, readKind, readSort, sorts, toListRequest } from './quotes.ts';
import { describeShopper, readShopper } from './shopper.ts';

/** The most that one quote returns. */
const limit = 200;

export async function toOfferSheets(query: URLSearchParams): Promise<Sheet[]> {
  const request = { ...toListRequest(query), include: [], limit };
  const quote = await postQuote({ ...request, offset: 0 });
  const items = [...quote.items];
  for (let offset = limit; offset < quote.total; offset += limit)
    items.push(...(await postQuote({ ...request, offset })).items);
  const isDental = readKind(query) === 'dental';
  return [toSheet('Plans', listColumns(items, isDental), items), describeList(query, quote)];
}

function listColumns([first]: readonly QuoteItem[], isDental: boolean): ItemColumn<QuoteItem>[] {
  const figures = first === undefined ? [] : listOfferFigures(first, isDental);
  const listNotes = (item: QuoteItem) => [
    ...listOfferFigures(item, isDental).flatMap(({ name, text, amount, notes }) => {
      // A cell has only an amount that holds for the whole household.
      const details = amount === undefined ? [[text, ...notes].join(' ')] : notes;
      return details.length === 0 ? [] : `${name}: ${details.join(', ')}.`;
    }),
    ...(item.notes ?? []).map(({ text }) => text),
  ];
  return [
    { title: 'Plan', value: ({ planName, objectId }) => planName ?? objectId },
    { title: 'Plan ID', value: ({ objectId }) => toShownId(objectId) },
    { title: 'Metal level', value: ({ metalLevel }) => metalLevel },
    { title: 'Variant', value: ({ variant }) => toVariantLabel(variant) },
    { title: 'Insurer', value: ({ issuer }) => issuer },
    { title: 'Plan type', value: ({ planType }) => planType },
    { title: 'Premium before credit', format: 'money', value: ({ premium }) => premium },
    ...figures.map(({ name }, at) => ({
      title: name,
      format: 'money' as const,
      value: (item: QuoteItem) => listOfferFigures(item, isDental)[at]?.amount,
    })),
    ...(first?.services ?? []).map(({ service }, at) => ({
      title: toServiceName(service),
      value: ({ services = [] }: QuoteItem) => {
        const terms = services[at];
        // The types differ only in properties that are undefined, which JSON does not have.
        return terms?.covered === undefined
          ? 'Not listed'
          : [toPrice(terms as Price), ...listTerms(terms)].join('. ');
      },
    })),
    { title: 'Features', value: (item) => listTraits(item).join(', ') || undefined },
    { title: 'Notes', value: (item) => listNotes(item).join(' ') || undefined },
    { title: 'Summary of Benefits and Coverage', value: ({ documents }) => documents?.['sbc'] },
  ];
}

function describeList(query: URLSearchParams, quote: Quote): Sheet {
  const { countyName, planYear, subsidy, leftOut, leftOutTotal, assumptions, disclaimer } = quote;
  const [premiumMax, deductibleMax] = [query.get('premiumMax'), query.get('deductibleMax')];
  const filters = [
    ...['metalLevel', 'planType', 'issuer'].flatMap((name) => query.getAll(name)),
    ...Object.entries(features).map(([name, text]) => query.has('feature', name) && text),
    premiumMax && `Premium up to $${premiumMax}`,
    deductibleMax && `Deductible up to $${deductibleMax}`,
  ];
  const names = leftOut.map(({ planName, objectId }) => planName ?? objectId);
  const notes = [
    subsidy?.detail,
    leftOutTotal > 0 && `${toCount(leftOutTotal, 'other plan')} could not be priced: ${names.join(', ')}.`,
    assumptions.find(({ code }) => code === 'fictional')?.text,
    ...listAssumptions(query, quote),
    disclaimer,
  ];
  return toAboutSheet([
    ['List', `${kinds[readKind(query)]} in ${countyName} for ${planYear}`],
    ['Household', describeShopper(readShopper(query), query.get('zipCode'))],
    ['Filters', filters.filter(Boolean).join(', ') || 'None'],
    ['Off-exchange plans', query.has('exchange', 'any') ? 'Included' : 'Not included'],
    ['Sorted by', sorts[readSort(query)]],
    ...notes.flatMap((text) => (text ? [['Note', text] as const] : [])),
  ]);
}
