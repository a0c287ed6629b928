import { basename } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { listChangeSets, type Send } from '../../src/plan-files/change-sets/history.ts';
import { isUndoOf } from '../../src/plan-files/change-sets/names.ts';

export function nameImport([first, ...others]: readonly string[]): string {
  if (first === undefined) return 'Imported from standard input';
  return `Imported ${basename(first)}${others.length > 0 ? ` and ${others.length} more` : ''}`;
}

/** Whether a change set has been undone, at least in part. False if the API does not say, as to a token that may only write. */
export async function isUndone(send: Send, id: string): Promise<boolean> {
  try {
    const { items } = await listChangeSets(send, {});
    return items.some(({ changeSet }) => isUndoOf(changeSet, id));
  } catch (error) {
    if (error instanceof ExplainedError) return false;
    throw error;
  }
}

/** Up to 1.0.0, the API ignores `Change-Set`. */
export async function hasChangeSets(send: Send): Promise<boolean> {
  const response = await send('GET', '/v1/manifest?limit=1').catch(() => undefined);
  return response?.ok === true || response?.status === 403;
}
