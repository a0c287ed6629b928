import createClient from 'openapi-fetch';
import type { components, paths } from '../../../../src/routes/generated/types.ts';

/** An example client. Returns what a household pays a month for each plan after its tax credit, lowest first. */
export async function quoteHousehold(
  baseUrl: string,
  token: string,
  household: components['schemas']['QuoteRequest'],
): Promise<Map<string, number>> {
  const client = createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } });
  const { data, response } = await client.POST('/v1/quotes', { body: household });
  if (data === undefined) throw new Error(`a quote was answered ${response.status}`);
  return new Map(data.items.map(({ objectId, netPremium }) => [objectId, netPremium]));
}
