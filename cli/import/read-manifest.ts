import type { components } from '../../src/routes/generated/types.ts';
import { type Api, get } from './api.ts';

/** Returns the IDs of all plans. Undefined if the API does not list them, as up to 1.0.0. */
export async function readManifest(api: Api, signal: AbortSignal): Promise<Set<string> | undefined> {
  const objectIds = new Set<string>();
  try {
    for (let query = ''; ; ) {
      const response = await get(api, `/v1/manifest${query}`, signal);
      // The API returns what the contract says.
      const { items, cursor } = (await response.json()) as components['schemas']['Manifest'];
      for (const { objectId } of items) objectIds.add(objectId);
      if (cursor === undefined) return objectIds;
      query = `?${new URLSearchParams({ cursor })}`;
    }
  } catch {
    // The caller then exports all plans, which outlasts a short outage, and reports any other fault.
    signal.throwIfAborted();
    return undefined;
  }
}
