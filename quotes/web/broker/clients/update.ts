/** Takes an export or a copy into the list. Nobody is removed, and whoever may be a known client is added with that doubt. */

import type { Book } from '../../../people-files/book/read-book.ts';
import { describeLeftOut } from '../../../people-files/census/review.ts';
import { addClients, changeClient } from './changes.ts';
import {
  type Choice,
  combineClients,
  compareExports,
  findDoneFor,
  keepCurrentPlan,
  listFillings,
} from './combine-clients.ts';
import { listDifferences } from './differences.ts';
import { listConflicts, toListed } from './household.ts';
import type { ClientList, SavedClient } from './list.ts';
import { matchClients } from './match.ts';
import { rebase } from './saved.ts';

/** What an export or a copy does to the list. */
export interface Update {
  readonly list: ClientList;
  readonly added: readonly SavedClient[];
  readonly changed: readonly Difference[];
  /** Where an export differs from what the broker has changed, which stays. */
  readonly conflicts: readonly Difference[];
  /** Where a copy differs, and is not known to be later. */
  readonly choices: readonly Choice[];
  /** The clients whom an export no longer has. */
  readonly missing: readonly SavedClient[];
  /** The clients whom a copy lacks. They may have been deleted there, or added here. */
  readonly notInCopy: readonly SavedClient[];
}

export interface Difference {
  readonly client: SavedClient;
  /** Such as `income`. */
  readonly facts: readonly string[];
}

/** @param update returns a client of the list as they are afterward, given the same client in the file */
function updateList(
  list: ClientList,
  arriving: readonly SavedClient[],
  update: (known: SavedClient, found: SavedClient) => { client: SavedClient; choices?: readonly Choice[] },
) {
  const { planYear } = list;
  const { same, doubts } = matchClients(list.clients, arriving, planYear);
  const byKnown = new Map([...same].map(([found, known]) => [known, found]));
  const changed: Difference[] = [];
  const conflicts: Difference[] = [];
  const choices: Choice[] = [];
  const clients = list.clients.map((old) => {
    const found = byKnown.get(old);
    if (found === undefined) return old;
    const { client, choices: own = [] } = update(old, found);
    const known = listConflicts(old, planYear);
    changed.push({ client, facts: listDifferences(old, client, planYear) });
    conflicts.push({
      client,
      facts: listConflicts(client, planYear).filter((each) => !known.includes(each)),
    });
    choices.push(...own);
    return client;
  });
  const added = [...doubts].map(([client, others]) => {
    const mayBe = [...new Set([...(client.mayBe ?? []), ...others.map(({ id }) => id)])];
    return mayBe.length > 0 ? { ...client, mayBe } : client;
  });
  const updated = addClients({ ...list, clients }, added);
  const hasFacts = ({ facts }: Difference) => facts.length > 0;
  return {
    list: updated,
    added: updated.clients.slice(clients.length),
    changed: changed.filter(hasFacts),
    conflicts: conflicts.filter(hasFacts),
    choices,
    unmatched: list.clients.filter((client) => !byKnown.has(client)),
  };
}

/** @param fileId the same for each reading of a file with the same contents */
export function importBook(list: ClientList, book: Book, today: string, fileId?: string): Update {
  const arriving = book.clients.map((client) => ({
    key: 0,
    id: '',
    name: client.name,
    listed: { ...toListed(client, book), importedOn: today, revision: 0, fileId },
  }));
  const remarks = [...book.notes, ...book.leftOut.map((each) => `Left out: ${describeLeftOut(each)}`)];
  const clients = list.clients.map((client) => (client.listed ? { ...client, isMissing: true } : client));
  const start = { ...list, planYear: book.planYear, importedOn: today, remarks, clients };
  const { unmatched, ...update } = updateList(start, arriving, (old, found) => {
    const listed = found.listed && {
      ...keepCurrentPlan(found.listed, old.listed),
      revision: (old.listed?.revision ?? 0) + 1,
    };
    const client = { ...old, name: found.name, listed, saved: rebase(old, listed), isMissing: undefined };
    return { client: { ...client, doneFor: findDoneFor(old, listed) } };
  });
  return { ...update, missing: unmatched.filter(({ isMissing }) => isMissing), notInCopy: [] };
}

/** A client who is in both lists gets the later export, and the work of both. */
export function importCopy(list: ClientList, copy: ClientList): Update {
  const findLatest = ({ clients }: ClientList) =>
    clients
      .map(({ listed }) => listed)
      .reduce((latest, listed) => (compareExports(listed, latest) > 0 ? listed : latest), undefined);
  const isEmpty = list.clients.length === 0;
  const { importedOn, remarks } =
    isEmpty || compareExports(findLatest(copy), findLatest(list)) > 0 ? copy : list;
  const planYear = isEmpty ? copy.planYear : Math.max(list.planYear, findLatest(copy)?.planYear ?? 0);
  const { unmatched, ...update } = updateList(
    { ...list, planYear, importedOn, remarks },
    copy.clients,
    (own, other) => combineClients(own, other, planYear),
  );
  return { ...update, missing: [], notInCopy: unmatched };
}

/** Merges two lists of one browser, without a preview. */
export function addList(list: ClientList, copy: ClientList): ClientList {
  const update = importCopy(list, copy);
  return listFillings(update.choices).reduce(
    (each, { client, take }) => changeClient(each, client.key, take),
    update.list,
  );
}
