import { plan } from './plan.ts';

type Write = (method: string, id: string, body?: object, headers?: object, org?: string) => Promise<unknown>;

export const sharingOrgs = ['example.com', 'b.example', 'c.example'];

/** Writes plans of three organizations with the same IDs, in each way in which a key can be qualified. */
export async function writeSharedIds(write: Write): Promise<void> {
  const create = (org: string, id: string, options = {}) =>
    write('POST', id, { ...plan(id, { org, ...options }), planType: `of ${org}` }, {}, org);
  const remove = (org: string, id: string) => write('DELETE', id, undefined, { 'if-match': '*' }, org);

  // The first organization is not the first in every order.
  for (const org of sharingOrgs.toReversed()) await create(org, 'shared');
  // Only an object has another organization's ID.
  await create('b.example', 'shares-an-object', { moved: 'every-operation-service-1' });
  // The bare keys of the objects become free, but the second plan keeps its qualified ones.
  await create('c.example', 'shared-and-deleted');
  await create('b.example', 'shared-and-deleted');
  await remove('c.example', 'shared-and-deleted');
}
