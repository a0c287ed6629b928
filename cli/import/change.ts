import { basename } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import type { Send } from '../../src/plan-files/change-sets/history.ts';
import { isUndoOf } from '../../src/plan-files/change-sets/names.ts';
import type { components } from '../../src/routes/generated/types.ts';

export function nameImport([first, ...others]: readonly string[]): string {
  if (first === undefined) return 'Imported from standard input';
  return `Imported ${basename(first)}${others.length > 0 ? ` and ${others.length} more` : ''}`;
}

/** A token that may only write cannot list change sets, and 1.0.0 has none. */
const withoutChangeSets = [403, 404];

/** Whether a change set has been undone, at least in part. Undefined if the history does not show it. */
export async function isUndone(send: Send, id: string): Promise<boolean | undefined> {
  const response = await send('GET', '/v1/change-sets').catch((error: unknown) => {
    if (error instanceof ExplainedError) return undefined;
    throw error;
  });
  if (response === undefined || !response.ok)
    return withoutChangeSets.includes(response?.status ?? 0) ? false : undefined;
  const { items, isComplete } = (await response.json()) as components['schemas']['ChangeSets'];
  if (items.some(({ changeSet }) => isUndoOf(changeSet, id))) return true;
  // The list has only the newest, and an undo is newer than its change set.
  return isComplete || items.some(({ changeSet }) => changeSet === id) ? false : undefined;
}

/** Up to 1.0.0, the API ignores `Change-Set`. */
export async function hasChangeSets(send: Send): Promise<boolean> {
  const response = await send('GET', '/v1/manifest?limit=1').catch(() => undefined);
  return response?.ok === true || response?.status === 403;
}
