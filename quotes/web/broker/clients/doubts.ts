/** Pairs of clients who may be one person. Both stay in the list, each with their own work, until the broker decides. */
import { combineClients, compareExports, listFillings } from './combine-clients.ts';
import type { ClientList, SavedClient } from './list.ts';
import { edit } from './own-work.ts';

export interface Doubt {
  /** The client who was in the list first. */
  readonly known: SavedClient;
  readonly added: SavedClient;
}

export function listDoubts({ clients }: ClientList): Doubt[] {
  const byId = new Map(clients.map((client) => [client.id, client]));
  return clients.flatMap((added) =>
    (added.mayBe ?? []).flatMap((id) => {
      const known = byId.get(id);
      return known === undefined ? [] : { known, added };
    }),
  );
}

function withoutDoubts(client: SavedClient, ids: readonly string[]): SavedClient {
  const mayBe = client.mayBe?.filter((id) => !ids.includes(id));
  return mayBe === undefined ? client : { ...client, mayBe: mayBe.length > 0 ? mayBe : undefined };
}

export const separateClients = (list: ClientList, knownId: string, addedId: string): ClientList => ({
  ...list,
  clients: list.clients.map((client) => (client.id === addedId ? withoutDoubts(client, [knownId]) : client)),
});

/** The known client gets the later export, and the work of both. Neither of the two can then be anyone else. */
export function joinClients(list: ClientList, knownId: string, addedId: string): ClientList {
  const [known, added] = [knownId, addedId].map((id) => list.clients.find((client) => client.id === id));
  if (known === undefined || added === undefined || known === added) return list;
  // Whoever is in the latest export has the later row, even if both were imported on one day.
  const isCurrent = ({ listed, isMissing }: SavedClient) => Number(listed !== undefined && !isMissing);
  const order = isCurrent(added) - isCurrent(known) || compareExports(added.listed, known.listed);
  const combined = combineClients(known, added, list.planYear, order);
  const client = listFillings(combined.choices).reduce((each, { take }) => edit(each, take), combined.client);
  const revision = Math.max(known.listed?.revision ?? 0, added.listed?.revision ?? 0) + 1;
  const joined = { ...client, listed: client.listed && { ...client.listed, revision } };
  const clients = list.clients.flatMap((each) =>
    each === added ? [] : withoutDoubts(each === known ? joined : each, [knownId, addedId]),
  );
  return { ...list, clients };
}
