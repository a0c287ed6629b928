/** The finder's list as a workbook: the same filters, order and amounts, and all pages. */

import { type ItemColumn, type Sheet, toAboutSheet, toSheet } from '../../../../files/sheets/sheet.ts';
import { toShownId } from '../../../../src/plan/id.ts';
import type { Quote, QuoteItem } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { toLevelName, toVariantLabel } from '../../../../web/ui/levels.ts';
import { isDrugNote } from '../../../rules/drugs/notes.ts';
import { countPlans, say, toServiceName } from '../../messages/language.ts';
import { listTerms } from '../../ui/service-terms.ts';
import { describeCoverage, describeDrugList, listDrugTerms, nameOwnDrug } from '../drugs/words.ts';
import { type Asked, hasNamedCare, listOfferFigures } from '../plan/figures.ts';
import { describeFictional, listAssumptions, listDataWarnings } from './notes.tsx';
import { describeService, listTraits } from './offer-card.tsx';
import {
  kinds,
  listSorts,
  quoteFirst,
  quoteShopper,
  readKind,
  readSort,
  toFeatureName,
  toListRequest,
} from './quotes.ts';
import { describeShopper } from './summary.ts';

export async function toOfferSheets(query: Query): Promise<Sheet[]> {
  const quote = await quoteShopper(
    query,
    { ...toListRequest(query), include: ['expectedCost'] },
    null,
    (dated) => quoteFirst(Infinity, dated),
  );
  const columns = listColumns(quote, {
    isDental: readKind(query) === 'dental',
    hasNamedCare: hasNamedCare(query),
  });
  return [toSheet(t('Plans'), columns, quote.items), describeList(query, quote)];
}

function listColumns(quote: Quote, asked: Asked): ItemColumn<QuoteItem>[] {
  const [first] = quote.items;
  const listFigures = (item: QuoteItem) => listOfferFigures(item, quote, asked);
  const listNotes = (item: QuoteItem) => [
    ...listFigures(item).flatMap(({ name, text, amount, notes }) => {
      // A cell shows only an amount that applies to the whole household. Anything else goes into the notes.
      const details = amount === undefined ? [[text, ...notes].join(' ')] : notes;
      return details.length === 0 ? [] : `${name}: ${details.join(', ')}.`;
    }),
    ...(item.notes ?? []).filter((note) => !isDrugNote(note)).map(say.planNote),
    ...(item.drugs === undefined ? [] : [describeDrugList(item)]),
  ];
  return [
    { title: t('Plan'), value: ({ planName, objectId }) => planName ?? objectId },
    { title: t('Plan ID'), value: ({ objectId }) => toShownId(objectId) },
    { title: t('Metal level'), value: ({ metalLevel }) => metalLevel && toLevelName(metalLevel) },
    { title: t('Variant'), value: ({ variant }) => toVariantLabel(variant) },
    { title: t('Insurer'), value: ({ issuer }) => issuer },
    { title: t('Plan type'), value: ({ planType }) => planType },
    { title: t('Premium before credit'), format: 'money', value: ({ premium }) => premium },
    ...(first === undefined ? [] : listFigures(first)).map(({ name }, at) => ({
      title: name,
      format: 'money' as const,
      value: (item: QuoteItem) => listFigures(item)[at]?.amount,
    })),
    ...(first?.drugs ?? []).map((drug, at, all) => ({
      title: nameOwnDrug(drug, all),
      value: (item: QuoteItem) => {
        const own = item.drugs?.[at];
        return own && [describeCoverage(own, item), ...listDrugTerms(own)].join('. ');
      },
    })),
    ...(first?.services ?? []).map(({ service }, at) => ({
      title: toServiceName(service),
      value: ({ services = [] }: QuoteItem) =>
        [describeService(services[at]), ...listTerms(services[at] ?? {})].join('. '),
    })),
    { title: t('Features'), value: (item) => listTraits(item).join(', ') || undefined },
    { title: t('Notes'), value: (item) => listNotes(item).join(' ') || undefined },
    { title: t('Summary of Benefits and Coverage'), value: ({ documents }) => documents?.['sbc'] },
  ];
}

function describeList(query: Query, quote: Quote): Sheet {
  const { countyName, planYear, subsidy, leftOut, leftOutTotal, assumptions } = quote;
  const [premiumMax, deductibleMax] = [query.get('premiumMax'), query.get('deductibleMax')];
  const filters = [
    ...query.getAll('metalLevel').map(toLevelName),
    ...query.getAll('planType'),
    ...query.getAll('issuer'),
    ...query.getAll('feature').map(toFeatureName),
    premiumMax && `${t('Monthly premium')} ≤ $${premiumMax}`,
    deductibleMax && `${t('Deductible')} ≤ $${deductibleMax}`,
  ];
  const names = leftOut.map(({ planName, objectId }) => planName ?? objectId);
  const notes = [
    ...listDataWarnings(planYear, quote),
    subsidy && say.subsidy(subsidy),
    leftOutTotal > 0 &&
      `${t('We could not price {plans}', { plans: countPlans(leftOutTotal) })}: ${names.join(', ')}.`,
    assumptions.some(({ code }) => code === 'fictional') && describeFictional(),
    ...listAssumptions(query, quote),
    say.disclaimer(quote),
  ];
  const list = { plans: t(kinds[readKind(query)]), county: say.place(countyName), year: planYear };
  return toAboutSheet([
    [t('List'), t('{plans} in {county} for {year}', list)],
    [t('Household'), describeShopper(query, quote)],
    [t('Filters'), filters.filter(Boolean).join(', ') || t('None')],
    [t('Off-exchange plans'), query.has('exchange', 'any') ? t('Included') : t('Not included')],
    [t('Sorted by'), listSorts(query)[readSort(query)] ?? ''],
    ...notes.flatMap((text) => (text ? [[t('Note'), text] as const] : [])),
  ]);
}
