/** What can happen to the list. Each change returns a new one. */
import { compareNames, splitName } from '../../../people-files/people/names.ts';
import { nameClient } from './household.ts';
import { toId } from './id.ts';
import type { ClientList, Saved, SavedClient } from './list.ts';
import { edit } from './own-work.ts';
import { toNextVersion } from './saved.ts';

/** @param since the client before a run of keystrokes, which then count as one edit */
export const changeClient = (
  list: ClientList,
  key: number,
  changes: Partial<SavedClient>,
  since?: SavedClient,
): ClientList => ({
  ...list,
  clients: list.clients.map((client) => (client.key === key ? edit(client, changes, since) : client)),
});

export const removeClients = (list: ClientList, test: (client: SavedClient) => unknown): ClientList => ({
  ...list,
  clients: list.clients.filter((client) => !test(client)),
});

export const keepMissing = (list: ClientList, keys: ReadonlySet<number>): ClientList => ({
  ...list,
  clients: list.clients.map((client) =>
    keys.has(client.key) ? { ...client, isMissing: undefined } : client,
  ),
});

/** A client from a copy keeps their ID. One with an empty ID is new. */
export function addClients(list: ClientList, added: readonly Omit<SavedClient, 'key'>[]): ClientList {
  const clients = added.map((client, at) => {
    const key = list.lastKey + 1 + at;
    return client.id
      ? { ...client, key }
      : { ...client, key, id: toId(list.clients.at(-1)?.id, key, client), edits: {} };
  });
  return { ...list, lastKey: list.lastKey + added.length, clients: [...list.clients, ...clients] };
}

export const findNamesakes = ({ clients }: ClientList, name: string): SavedClient[] =>
  clients.filter((client) => compareNames(splitName(nameClient(client)), splitName(name)) === 'same');

/** Without a key, or if another tab has deleted that client, it adds one. */
export function saveHousehold(
  list: ClientList,
  key: number | undefined,
  name: string,
  household: Saved,
): ClientList {
  const known = list.clients.find((client) => client.key === key);
  const saved = toNextVersion(known ?? {}, household);
  return known ? changeClient(list, known.key, { saved }) : addClients(list, [{ id: '', name, saved }]);
}
