/** The requests of the view Search keys. */
import { client, type Schemas, take } from '../../api.ts';
import { toFieldTypes } from './fields.ts';

export type SearchKey = Schemas['SearchKey'];
export type NewKey = Schemas['SearchKeyRequest'];
export type CreatedKey = Schemas['CreatedSearchKey'];
export type KeyPreview = Schemas['SearchKeyPreview'];

export const listKeys = async (signal: AbortSignal): Promise<readonly SearchKey[]> =>
  (await take(client.GET('/v1/search-keys', { signal }))).items;

/** Stores nothing, so the name does not matter. */
export async function previewKey(shown: Pick<NewKey, 'plans' | 'fields'>, signal: AbortSignal) {
  const body = { ...shown, name: 'Preview' };
  const answer = await take(
    client.POST('/v1/search-keys', { params: { query: { isDryRun: true } }, body, signal }),
  );
  // A dry run answers with a preview.
  return answer as KeyPreview;
}

export const createKey = async (body: NewKey) =>
  // Without a dry run, the answer has the secret.
  (await take(client.POST('/v1/search-keys', { body }))) as CreatedKey;

/** These answers have no body, which `take` expects. */
async function expectSuccess(request: Promise<{ error?: unknown; response: Response }>): Promise<void> {
  if (!(await request).response.ok) await take(request);
}

export const revokeKey = (keyId: string) =>
  expectSuccess(client.DELETE('/v1/search-keys/{keyId}', { params: { path: { keyId } } }));

export const resumeKey = (keyId: string) =>
  expectSuccess(client.DELETE('/v1/search-keys/{keyId}/suspension', { params: { path: { keyId } } }));

/** Returns the fields of the contract, those that the organization's plans have, and those of its schemas. */
export async function loadFieldTypes(signal: AbortSignal) {
  const [{ fields }, schemas] = await Promise.all([
    take(client.GET('/v1/elastic/plans/_field_caps', { params: { query: { fields: '*' } }, signal })),
    take(client.GET('/v1/schema', { signal })),
  ]);
  return toFieldTypes(fields, schemas);
}
