import { join } from 'node:path';
import type { Send } from './change-sets.ts';

/** The organization with a schema, search keys, objects in `custom`, and a sync. */
export const companyOrg = 'company.example';

const toPath = (name: string) => join(import.meta.dir, '../imports/files', `company-${name}`);

/** A file never changes once it is recorded. */
export const companyFiles = {
  export: toPath('export.ndjson'),
  sheet: toPath('sheet.csv'),
  correction: toPath('correction.csv'),
};

export const companySource = 'nightly';

const toObject = (properties: object) => ({ type: 'object', additionalProperties: false, properties });

export const companySchemas = {
  plan: toObject({
    status: { type: 'string', enum: ['Active', 'Draft'] },
    rider: toObject({ kind: { type: 'string' }, fee: { type: 'number', minimum: 0, title: 'Monthly fee' } }),
    tiers: { type: 'array', items: toObject({ level: { type: 'string' }, share: { type: 'number' } }) },
  }),
};

/** A store has only the hashes of secrets, so the recording keeps them beside it. */
export interface KeySecrets {
  readonly active: string;
  readonly revoked: string;
}

/**
 * Writes a schema, a synced source with objects in `custom` and an edit, a sheet with a correction, and two search keys,
 * of which it revokes one.
 *
 * @param send sends a request as the company
 * @param dev runs a command of the release
 * @param settled waits until the index and the history have every change
 */
export async function writeCompany(
  send: Send,
  dev: (...args: string[]) => unknown,
  settled: () => Promise<unknown>,
): Promise<KeySecrets> {
  await send('PUT', '/v1/schema', companySchemas);
  dev('sync', companyFiles.export, '--source', companySource, '--org', companyOrg);
  await send('PATCH', '/v1/plans/hazel', { planName: 'Hazel, edited' }, { 'if-match': '*' });
  for (const file of [companyFiles.sheet, companyFiles.correction])
    dev('import', file, '--replace', '--org', companyOrg);
  await settled();

  async function createKey(name: string) {
    const key = {
      name,
      plans: { term: { 'custom.status': 'Active' } },
      fields: ['planName', 'custom.tiers'],
    };
    return (await send('POST', '/v1/search-keys', key)).json();
  }
  const [active, revoked] = [await createKey('Website'), await createKey('Former partner')];
  await send('DELETE', `/v1/search-keys/${revoked.id}`);
  return { active: active.secret, revoked: revoked.secret };
}
