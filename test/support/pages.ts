import { api, call } from './planbase.ts';
import { whenVisible } from './when-visible.ts';

/** Follows the links of a list and returns all items. Throws unless all pages are 200. */
export async function walk<Item>(
  path: string,
  headers: Record<string, string> = {},
  base = api,
): Promise<Item[]> {
  const items: Item[] = [];
  const read = (page: string) => whenVisible(() => call('GET', page, { headers, base }));
  for (let next: string | undefined = path; next !== undefined;) {
    const response: Response = await read(next);
    if (response.status !== 200) throw new Error(`${next} returned ${response.status}`);
    // All pages in the contract have `items`.
    items.push(...((await response.json()) as { items: Item[] }).items);
    next = /^<([^>]+)>; rel="next"$/.exec(response.headers.get('link') ?? '')?.[1];
  }
  return items;
}
