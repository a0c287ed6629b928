import type { Query } from './address/query.ts';
import { toAssetUrl, useLoaded } from './api.ts';

/** Returns the name of the county in the address, such as `Harris County, TX`; empty without one. */
export function useHousehold(query: Query): { readonly place: string } {
  const code = query.get('county') ?? '';
  const name = useLoaded(async (signal) => {
    if (code === '') return '';
    const names: Record<string, string> = await (await fetch(toAssetUrl('counties.json'), { signal })).json();
    return names[code];
  }, code);
  return { place: name.isOld ? '' : (name.value ?? `county ${code}`) };
}
