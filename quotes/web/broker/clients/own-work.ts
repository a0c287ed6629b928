/**
 * What a broker enters for a client, and how it is merged with a copy of the list. Each field has the IDs of its edits.
 * Whichever side has all of the other's edits, and more, is the later one. Clocks could not tell that.
 */
import { toId } from './id.ts';
import type { SavedClient, WorkField } from './list.ts';

const workFields: readonly WorkField[] = ['ownName', 'phone', 'language', 'notes', 'doneFor', 'saved'];

/** An emptied phone number hides the file's, so it is a value. */
const read = (client: Partial<SavedClient>, field: WorkField) =>
  field === 'phone' ? client.phone : client[field] || undefined;

export const hasWork = (client: SavedClient): boolean =>
  workFields.some((field) => read(client, field) !== undefined);

/** The first ID stands for the value that the field had before any edit was recorded. */
function listEdits(client: SavedClient, field: WorkField): readonly string[] {
  const value =
    field === 'saved' ? client.saved && (client.saved.versions ?? client.saved.savedOn) : read(client, field);
  return client.edits?.[field] ?? [toId(value)];
}

/**
 * Returns the client with the changes, and a record of them.
 *
 * @param since the client before a run of keystrokes, which then count as one edit
 */
export function edit(client: SavedClient, changes: Partial<SavedClient>, since = client): SavedClient {
  const changed = workFields.filter(
    (field) => field in changes && read(changes, field) !== read(client, field),
  );
  const edits = changed.map((field) => [field, [...listEdits(since, field), toId(Math.random())]]);
  return { ...client, ...changes, edits: { ...client.edits, ...Object.fromEntries(edits) } };
}

/** Returns undefined if neither is known to be later. A copy from a version that records no edits never is. */
function findLater(own: SavedClient, copy: SavedClient, field: WorkField): SavedClient | undefined {
  if (read(own, field) === undefined && own.edits?.[field] === undefined) return copy;
  if (copy.edits === undefined) return undefined;
  const [mine, theirs] = [listEdits(own, field), listEdits(copy, field)];
  const follows = (later: readonly string[], earlier: readonly string[]) =>
    later.length > earlier.length && earlier.every((id) => later.includes(id));
  if (follows(theirs, mine)) return copy;
  return follows(mine, theirs) ? own : undefined;
}

/** Keeps every line of both, and none twice. */
function joinNotes(own = '', copy = ''): string | undefined {
  if (own !== '' && copy.includes(own)) return copy;
  const added = own === '' ? [] : copy.split('\n').filter((line) => !own.includes(line));
  return [own, ...added].join('\n') || undefined;
}

/**
 * Returns the client with the work of both, and the fields in which the copy differs without being known to be later.
 * Those stay as they are, but notes gain the copy's lines. Two saved households are left to `combine`.
 */
export function mergeWork(
  own: SavedClient,
  copy: SavedClient,
): { client: SavedClient; conflicts: WorkField[] } {
  let client = own;
  const conflicts: WorkField[] = [];
  for (const field of workFields) {
    const isEqual = field === 'saved' ? !own.saved === !copy.saved : read(own, field) === read(copy, field);
    const later = isEqual ? own : findLater(own, copy, field);
    const value =
      later === undefined && field === 'notes' ? joinNotes(own.notes, copy.notes) : (later ?? own)[field];
    if (later === undefined && value !== copy[field]) conflicts.push(field);
    const isRecorded = own.edits?.[field] ?? copy.edits?.[field];
    const all = [...new Set([...listEdits(own, field), ...listEdits(copy, field)])];
    const edits = isRecorded ? { ...client.edits, [field]: all } : client.edits;
    client = { ...client, [field]: value, edits };
  }
  return { client, conflicts };
}
