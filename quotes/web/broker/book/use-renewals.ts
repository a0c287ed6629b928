/** Quotes the list whenever it opens, and again when a household or the plans change. */
import { useMemo, useState } from 'preact/hooks';
import { type Loading, useLoaded } from '../../../../web/api.ts';
import { findGroup, type Group, listAllGroups } from '../../../people-files/book/groups.ts';
import type { Book } from '../../../people-files/book/read-book.ts';
import { type Renewals, type Renewed, renewBook } from '../../../people-files/book/renew-book.ts';
import { toClient } from '../clients/household.ts';
import type { ClientList, SavedClient } from '../clients/list.ts';
import { createAsker } from './ask-quote.ts';

export interface Entry {
  readonly client: SavedClient;
  readonly row: Renewed;
  readonly isDone: boolean;
}

export interface WorkGroup extends Omit<Group, 'rows'> {
  readonly entries: readonly Entry[];
}

export interface Work {
  readonly book: Book;
  /** The most urgent first. */
  readonly groups: readonly WorkGroup[];
  /** In the order of a workbook. */
  readonly entries: readonly Entry[];
}

/** Showing each client's progress would take longer than the quotes. */
const progressStep = 50;
const file = 'Client list';

async function renewList(list: ClientList, signal: AbortSignal, onProgress: (done: number) => void) {
  const { planYear, remarks: notes } = list;
  const saved = new Map(list.clients.map((client) => [toClient(client, planYear), client]));
  const review = { file, columns: [], headers: [], corrections: [], usesSaved: false };
  const book = { file, planYear, clients: [...saved.keys()], leftOut: [], notes, review };
  const renewals: Renewals = await renewBook(book, createAsker(signal), onProgress);
  // The clients are from several files, or from none.
  const rows = renewals.rows.map((row): Renewed => {
    const { name, listed, saved: own } = saved.get(row.client) ?? {};
    const place = listed && !own ? `${listed.file} row ${listed.row}` : name;
    const problems = row.problems.map((text) =>
      text.replace(`${file} row ${row.client.row}`, () => `${place}`),
    );
    return { ...row, problems };
  });
  const keys = new Map(rows.map((row) => [row, saved.get(row.client)?.key]));
  return { book, keys, groups: listAllGroups(rows) };
}

export function useRenewals(list: ClientList): Loading<Work> & { readonly progress: number } {
  const [progress, setProgress] = useState(0);
  const facts = useMemo(
    () =>
      JSON.stringify([
        list.planYear,
        list.remarks,
        list.clients.map(({ key, name, ownName, listed, saved }) => [key, name, ownName, listed, saved]),
      ]),
    [list],
  );
  const loading = useLoaded(
    (signal) => renewList(list, signal, (done) => done % progressStep === 0 && setProgress(done)),
    facts,
  );
  const quoted = loading.isOld ? undefined : loading.value;
  const value = useMemo(() => {
    if (quoted === undefined) return undefined;
    const clients = new Map<unknown, SavedClient>(list.clients.map((client) => [client.key, client]));
    const toEntries = (rows: readonly Renewed[]) =>
      rows.flatMap((row) => {
        const client = clients.get(quoted.keys.get(row));
        return client
          ? { client, row, isDone: client.doneFor === list.planYear || findGroup(row) === 'enrolled' }
          : [];
      });
    const groups = quoted.groups.map(({ rows, ...group }) => ({ ...group, entries: toEntries(rows) }));
    return { book: quoted.book, groups, entries: toEntries([...quoted.keys.keys()]) };
  }, [quoted, list]);
  return { ...loading, value, progress };
}

/** Quotes one client, who then doesn't wait for all the others after a reload. */
export function useRenewal(list: ClientList, client: SavedClient | undefined) {
  const loading = useRenewals(useMemo(() => ({ ...list, clients: client ? [client] : [] }), [list, client]));
  return { loading, entry: loading.value?.entries[0] };
}
