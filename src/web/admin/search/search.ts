import type { Name } from '../../address/parameters.ts';
import type { Changes } from '../../address/query.ts';
import { type Query, toggle } from '../../address/query.ts';
import { toStateName } from '../../ui/state-name.ts';

/** The service whose price somebody asks for: by its code, or by words in its name. */
export const hasService = (query: Query): boolean => query.has('service') || query.has('serviceName');

/** Returns the text of the search box. */
export const readWords = (query: Query): string => query.get('q') ?? query.get('serviceName') ?? '';

/** Returns how a list can be sorted, the default first. */
export function listSorts(query: Query): Readonly<Record<string, string>> {
  return {
    ...(hasService(query) && { serviceCopay: 'Copay for the service' }),
    planName: 'Name',
    deductible: 'Deductible',
    outOfPocketLimit: 'Out-of-pocket maximum',
  };
}

export function readSort(query: Query): string {
  const sorts = Object.keys(listSorts(query));
  return sorts.find((name) => name === query.get('sort')) ?? sorts[0] ?? 'planName';
}

/** Returns the parameters of `listPlans` for the search in the address bar, which mostly has the same ones. */
export function readSearch(query: Query) {
  const [q, service, serviceName] = (['q', 'service', 'serviceName'] as const).map((name) => query.get(name));
  const toNumber = (name: Name) => (query.has(name) ? { [name]: Number(query.get(name)) } : {});
  const [county, zipCode] = [query.get('county'), query.get('zipCode')];
  return {
    planYear: query.getAll('planYear').map(Number),
    state: query.getAll('state'),
    metalLevel: query.getAll('metalLevel'),
    issuer: query.getAll('issuer'),
    attribute: query.getAll('attribute'),
    ...(county && { county, ...(zipCode && { zipCode }) }),
    ...(query.get('variant') !== 'all' && { variant: 'standard' as const }),
    ...(service && { service }),
    ...(serviceName && { serviceName }),
    ...(hasService(query)
      ? { ...toNumber('serviceCopayMax'), ...toNumber('serviceDeductibleMax') }
      : q && { q }),
    // One of the values of `listSorts`.
    sort: readSort(query) as 'planName',
  };
}

export interface Filter {
  readonly name: string;
  readonly text: string;
  /** The changes that remove this filter. */
  readonly without: Changes;
}

/** Lists what restricts the results besides the search box and the place. */
export function listFilters(query: Query, service: string): readonly Filter[] {
  const texts: { readonly [name in Name]?: (value: string) => string } = {
    planYear: String,
    state: toStateName,
    metalLevel: String,
    issuer: String,
    attribute: () => 'HSA-eligible',
    ...(hasService(query) && {
      serviceCopayMax: (value: string) => `${service}: at most $${value}`,
      serviceDeductibleMax: () => `${service}: deductible does not apply`,
    }),
  };
  // The keys are names, by the type of `texts`.
  return (Object.entries(texts) as [Name, (value: string) => string][]).flatMap(([name, toText]) =>
    query.getAll(name).map((value) => ({
      name,
      text: toText(value),
      without: { [name]: toggle(query.getAll(name), value), cursor: '' },
    })),
  );
}
