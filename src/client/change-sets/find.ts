import { listWrites, type Send, type Written } from './history.ts';

/** Returns the writes of the change sets with this ID, newest first, and the organizations that have one. */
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
