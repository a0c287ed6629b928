/** Finds out who has changed a value, so that a conflict can name the person. */
import { findDifference } from '../../src/plan/document/difference.ts';
import { ErasedError, readChange, type Send, type Written } from './history.ts';
import type { Change } from './rewind.ts';

/** Each write that is examined takes two requests. */
export const maxExaminedWrites = 10;

export function nameAuthor({ actor, actorName = actor, statedByClient }: Written): string {
  return statedByClient?.onBehalfOf ? `${actorName} for ${statedByClient.onBehalfOf}` : actorName;
}

/**
 * Yields what each of the last few writes has changed, with its author, as far back as the history has them.
 *
 * @param writes of one plan, newest first
 */
export async function* readRecentChanges(send: Send, writes: readonly Written[]) {
  try {
    for (const write of writes.slice(0, maxExaminedWrites))
      yield { author: nameAuthor(write), change: await readChange(send, [write]) };
  } catch (error) {
    if (!(error instanceof ErasedError)) throw error;
  }
}

/** Whether a JSON Pointer is `outer`, or leads into it. */
export const isWithin = (path: string, outer: string): boolean => `${path}/`.startsWith(`${outer}/`);

/** Returns the values that a change has touched: each one itself, a part of it, or what contains it. */
export function listTouched<Value extends { readonly path: string }>(
  { before, after }: Change,
  values: readonly Value[],
): readonly Value[] {
  if (before === undefined || after === undefined) return values;
  const { changes } = findDifference(before, after);
  return values.filter(({ path }) =>
    changes.some((each) => isWithin(path, each.path) || isWithin(each.path, path)),
  );
}

export const touches = (change: Change, path: string): boolean => listTouched(change, [{ path }]).length > 0;
