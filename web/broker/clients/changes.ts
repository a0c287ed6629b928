/** What can happen to the list. Each change returns a new one. */
import type { Book } from '../../../insurance/people-files/book/read-book.ts';
import { describeLeftOut } from '../../../insurance/people-files/census/review.ts';
import { listDifferences } from './differences.ts';
import { listConflicts, nameClient, toListed } from './household.ts';
import { toId } from './id.ts';
import type { ClientList, Conflict, Listed, Saved, SavedClient } from './list.ts';
import { matchClients, toPlainName } from './match.ts';
import { combine, rebase, toNextVersion } from './saved.ts';

export const changeClient = (list: ClientList, key: number, changes: Partial<SavedClient>): ClientList => ({
  ...list,
  clients: list.clients.map((client) => (client.key === key ? { ...client, ...changes } : client)),
});

export const removeClients = (list: ClientList, test: (client: SavedClient) => unknown): ClientList => ({
  ...list,
  clients: list.clients.filter((client) => !test(client)),
});

export const keepMissing = (list: ClientList): ClientList => ({
  ...list,
  clients: list.clients.map(({ isMissing, ...client }) => client),
});

/** A client from a copy keeps their ID. One with an empty ID is new. */
function addClients(list: ClientList, added: readonly Omit<SavedClient, 'key'>[]): ClientList {
  const clients = added.map((client, at) => {
    const key = list.lastKey + 1 + at;
    return { ...client, key, id: client.id || toId(list.clients.at(-1)?.id, key, client) };
  });
  return { ...list, lastKey: list.lastKey + added.length, clients: [...list.clients, ...clients] };
}

export const findNamesakes = ({ clients }: ClientList, name: string): SavedClient[] =>
  clients.filter((client) => toPlainName(nameClient(client)) === toPlainName(name));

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

/** What an export or a copy does to the list. */
export interface Update {
  readonly list: ClientList;
  readonly added: readonly SavedClient[];
  readonly changed: readonly Difference[];
  /** Where the file differs from what the broker has changed, which stays. */
  readonly conflicts: readonly Difference[];
  readonly missing: readonly SavedClient[];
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
  update: (
    known: SavedClient,
    found: SavedClient,
  ) => { client: SavedClient; conflicts?: readonly Conflict[] },
): Omit<Update, 'missing'> {
  const { planYear } = list;
  const matches = matchClients(list.clients, arriving);
  const byKnown = new Map([...matches].map(([found, known]) => [known, found]));
  const changed: Difference[] = [];
  const conflicts: Difference[] = [];
  const clients = list.clients.map((old) => {
    const found = byKnown.get(old);
    if (found === undefined) return old;
    const { client, conflicts: withCopy = [] } = update(old, found);
    const known = listConflicts(old, planYear);
    const withExport = listConflicts(client, planYear).filter((conflict) => !known.includes(conflict));
    changed.push({ client, facts: listDifferences(old, client, planYear) });
    conflicts.push({ client, facts: [...new Set([...withCopy, ...withExport])] });
    return client;
  });
  const updated = addClients(
    { ...list, clients },
    arriving.filter((each) => !matches.has(each)),
  );
  const hasFacts = ({ facts }: Difference) => facts.length > 0;
  return {
    list: updated,
    added: updated.clients.slice(clients.length),
    changed: changed.filter(hasFacts),
    conflicts: conflicts.filter(hasFacts),
  };
}

/** A done mark no longer counts once a later export shows a cancellation or an unpaid premium. */
function findDoneFor({ doneFor, listed: seen }: SavedClient, listed: Listed | undefined): number | undefined {
  const isNews = (fact: 'isCanceled' | 'isUnpaid') => listed?.newPolicy?.[fact] && !seen?.newPolicy?.[fact];
  return isNews('isCanceled') || isNews('isUnpaid') ? undefined : doneFor;
}

/** Some exports replace a client's row with the new year's. Only the earlier plan shows whether that is its successor. */
function keepCurrentPlan(listed: Listed, seen: Listed | undefined): Listed {
  if (listed.planId !== '' || listed.newPolicy === undefined || seen?.planYear !== listed.planYear)
    return listed;
  const { planId, insurer = '', stated = [] } = seen;
  return { ...listed, planId, insurer, stated };
}

/** Takes in an export. It removes nobody, and keeps the broker's work. */
export function importBook(list: ClientList, book: Book, today: string): Update {
  const arriving = book.clients.map((client) => ({
    key: 0,
    id: '',
    name: client.name,
    listed: { ...toListed(client, book), importedOn: today, revision: 0 },
  }));
  const remarks = [...book.notes, ...book.leftOut.map((each) => `Left out: ${describeLeftOut(each)}`)];
  const clients = list.clients.map((client) => (client.listed ? { ...client, isMissing: true } : client));
  const start = { ...list, planYear: book.planYear, importedOn: today, remarks, clients };
  const update = updateList(start, arriving, (old, found) => {
    const listed = found.listed && {
      ...keepCurrentPlan(found.listed, old.listed),
      revision: (old.listed?.revision ?? 0) + 1,
    };
    const client = { ...old, name: found.name, listed, saved: rebase(old, listed), isMissing: undefined };
    return { client: { ...client, doneFor: findDoneFor(old, listed) } };
  });
  return { ...update, missing: update.list.clients.filter(({ isMissing }) => isMissing) };
}

/** Positive if the first is from a later export. */
const compareExports = (one: Listed | undefined, other: Listed | undefined): number =>
  (one?.planYear ?? 0) - (other?.planYear ?? 0) ||
  (one?.importedOn ?? '').localeCompare(other?.importedOn ?? '') ||
  (one?.revision ?? 0) - (other?.revision ?? 0);

/** Keeps every line of both, and none twice. */
function joinNotes(own = '', copy = ''): string | undefined {
  if (copy.includes(own)) return copy || undefined;
  return [own, ...copy.split('\n').filter((line) => !own.includes(line))].join('\n');
}

function takeFromCopy(own: SavedClient, copy: SavedClient) {
  const order = compareExports(copy.listed, own.listed);
  // If neither is known to be later, the copy counts like a new export, whose changes the preview shows.
  const { name, listed } = order >= 0 ? copy : own;
  const { isMissing } = order > 0 ? copy : own;
  const { saved, conflicts } = combine(rebase(own, listed), rebase(copy, listed), listed);
  const client = {
    ...own,
    name,
    listed,
    isMissing,
    saved,
    ownName: own.ownName || copy.ownName,
    phone: own.phone || copy.phone,
    language: own.language ?? copy.language,
    notes: joinNotes(own.notes, copy.notes),
    doneFor: Math.max(findDoneFor(own, listed) ?? 0, findDoneFor(copy, listed) ?? 0) || undefined,
  };
  return { client, conflicts };
}

/** Takes in a copy of a list. A client who is in both gets the later export, and the work of both. */
export function importCopy(list: ClientList, copy: ClientList): Update {
  const findLatest = ({ clients }: ClientList) =>
    clients
      .map(({ listed }) => listed)
      .reduce((latest, listed) => (compareExports(listed, latest) > 0 ? listed : latest), undefined);
  const isEmpty = list.clients.length === 0;
  const { importedOn, remarks } =
    isEmpty || compareExports(findLatest(copy), findLatest(list)) > 0 ? copy : list;
  const planYear = isEmpty ? copy.planYear : Math.max(list.planYear, findLatest(copy)?.planYear ?? 0);
  return {
    ...updateList({ ...list, planYear, importedOn, remarks }, copy.clients, takeFromCopy),
    missing: [],
  };
}

export const addList = (list: ClientList, copy: ClientList): ClientList => importCopy(list, copy).list;
