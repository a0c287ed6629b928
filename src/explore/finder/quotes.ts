/** Turns the state of the page into requests for quotes. */
import { parseObjectId, splitVariant, toObjectId } from '../../plan/id.ts';
import type { Quote, QuoteItem, QuotePerson, QuoteRequest } from '../../plan/types.ts';
import { client, take } from '../api.ts';
import { isSearch } from '../search.ts';
import { hasPlace, type Person, readShopper, toNumber } from './shopper.ts';

export const pageSize = 20;

export const kinds = {
  '': 'Health plans',
  dental: 'Dental plans',
  'small-group': 'Small-group plans',
} as const;

export const readKind = (query: URLSearchParams): keyof typeof kinds =>
  (['dental', 'small-group'] as const).find((kind) => kind === query.get('kind')) ?? '';

export const features = {
  isHsaEligible: 'HSA-eligible',
  isStandardized: 'Standardized plan',
  hasChildDental: 'Dental for children',
  hasAdultDental: 'Dental for adults',
} as const;

export const sorts = {
  netPremium: 'Monthly premium',
  yearlyCost: 'Estimated yearly cost',
  worstCase: 'Worst case',
  deductible: 'Deductible',
  outOfPocketLimit: 'Out-of-pocket maximum',
} as const;

export const readSort = (query: URLSearchParams): keyof typeof sorts =>
  (Object.keys(sorts) as (keyof typeof sorts)[]).find((name) => name === query.get('sort')) ?? 'netPremium';

export const readPage = (query: URLSearchParams): number =>
  Math.max(Math.floor(Number(query.get('page'))) || 1, 1);

/** The parameters that narrow the list, without values. */
export const noFilters = {
  metalLevel: '',
  planType: '',
  issuer: '',
  feature: '',
  deductibleMax: '',
  premiumMax: '',
  page: '',
};

const dentalServices = [
  'dental-checkup-child',
  'routine-dental-adult',
  'basic-dental-adult',
  'major-dental-adult',
];

function toPerson({ care, hasNoProgram, ...person }: Person, hasCare: boolean): QuotePerson {
  return {
    ...person,
    ...(hasNoProgram && { program: 'none' }),
    ...(hasCare && (typeof care === 'string' ? { careYear: care } : { care: [...care] })),
  };
}

/** Returns who asks for which kind of plan, and where. */
export function toRequest(query: URLSearchParams): QuoteRequest {
  const { people, income, householdSize, services } = readShopper(query);
  const [county, zipCode, kind] = [query.get('county'), query.get('zipCode'), readKind(query)];
  const isDental = kind === 'dental';
  return {
    ...(county && { county }),
    ...(zipCode && { zipCode }),
    ...(query.has('planYear') && { planYear: Math.max(...query.getAll('planYear').map(Number)) }),
    ...(income !== undefined && { income }),
    ...(householdSize !== undefined && { householdSize }),
    people: people.map((person) => toPerson(person, !isDental)),
    services: isDental ? dentalServices : [...services],
    coverage: isDental ? 'dental' : 'medical',
    market: kind === 'small-group' ? kind : 'individual',
    exchange: query.has('exchange', 'any') ? 'any' : 'on',
  };
}

export function toListRequest(query: URLSearchParams): QuoteRequest {
  const deductibleMax = toNumber(query.get('deductibleMax'));
  const netPremiumMax = toNumber(query.get('premiumMax'));
  const wanted = Object.keys(features).filter((name) => query.has('feature', name));
  return {
    ...toRequest(query),
    filter: {
      metalLevel: query.getAll('metalLevel'),
      planType: query.getAll('planType'),
      issuer: query.getAll('issuer'),
      ...(deductibleMax !== undefined && { deductibleMax }),
      ...(netPremiumMax !== undefined && { netPremiumMax }),
      ...Object.fromEntries(wanted.map((name) => [name, true])),
    },
    sort: readSort(query),
    offset: (readPage(query) - 1) * pageSize,
    limit: pageSize,
    include: ['facets'],
  };
}

export const postQuote = (body: QuoteRequest, signal: AbortSignal): Promise<Quote> =>
  take(client.POST('/v1/quotes', { body, signal }));

/** Returns the id of a plan for an address. A variant with cost-sharing reductions would give the income away. */
export function toPublicId({ objectId, variant }: QuoteItem): string {
  const parts = parseObjectId(objectId);
  if (parts === undefined || variant === undefined || variant === '00') return objectId;
  const { standardId, variant: ending } = splitVariant(parts.id);
  return ending === undefined ? objectId : toObjectId(parts.org, `${standardId}-01`, parts.planYear);
}

/** A plan in the shopper's variant, and the quote that it is from. */
export interface Offer {
  readonly item: QuoteItem;
  readonly quote: Quote;
}

/** Whether plans are shown for a shopper, rather than as they are stored. */
export const isQuoted = (query: URLSearchParams): boolean => hasPlace(query) && !isSearch(query);

/** Returns undefined if there is no shopper, or if they cannot buy the plan. */
export async function findOffer(
  query: URLSearchParams,
  id: string,
  signal: AbortSignal,
): Promise<Offer | undefined> {
  if (!isQuoted(query)) return undefined;
  const planYear = parseObjectId(id)?.planYear;
  const request = { ...toRequest(query), ...(planYear && { planYear }), filter: { objectId: [id] } };
  const quote = await postQuote(request, signal);
  const item = quote.items.find((each) => each.objectId === id || toPublicId(each) === id);
  return item && { item, quote };
}
