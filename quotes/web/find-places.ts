import { client, type Schemas, take } from '../../web/api.ts';
import { keepLikely } from './likely-places.ts';

/** Returns the counties that a text most likely means. */
export async function findPlaces(q: string): Promise<readonly Schemas['Place'][]> {
  return keepLikely(await take(client.GET('/v1/places', { params: { query: { q } } })));
}
