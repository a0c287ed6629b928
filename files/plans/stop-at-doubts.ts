import type { Finding, Item } from './layout.ts';

/** The last item after a doubt, which ends the import. */
export const stopped: Finding = {
  kind: 'gap',
  text: 'No plan was imported, because a doubtful row may affect many of them.',
};

/**
 * Passes on the items of files, but no plan or market after a doubt that belongs to no single plan. Confirmed doubts
 * are dropped instead.
 */
export async function* stopAtDoubts(items: AsyncIterable<Item>, isConfirmed: boolean): AsyncGenerator<Item> {
  let hasDoubt = false;
  for await (const item of items) {
    if (item.kind === 'cell' && item.cell.isImplausible) {
      if (isConfirmed) continue;
      hasDoubt = true;
    }
    if (!hasDoubt || item.kind === 'cell' || item.kind === 'note') yield item;
  }
  if (hasDoubt) yield stopped;
}
