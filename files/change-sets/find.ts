import { listWrites, type Send, type Written } from './history.ts';

/**
 * Returns the writes of a change set (a group of writes with one ID), newest first. Several organizations can use the
 * same ID, so it also returns the organizations to which the writes belong.
 */
export async function findChangeSet(
  send: Send,
  changeSet: string,
  org: string | undefined,
  onProgress?: (count: number) => void,
): Promise<{ readonly writes: Written[]; readonly orgs: string[] }> {
  const isValid = /^[\w.:~-]{1,128}$/.test(changeSet);
  const writes = isValid ? await listWrites(send, { changeSet, org }, onProgress) : [];
  return { writes, orgs: [...new Set(writes.map(({ _org }) => _org))] };
}
