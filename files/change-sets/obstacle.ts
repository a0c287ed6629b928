/** Says which later edits keep a plan from being undone, and who made them. */
import { groupBy } from '../../src/lib/group-by.ts';
import { findDifference } from '../../src/plan/document/difference.ts';
import { listTheirChanges, type Reversed } from '../../src/plan/document/reverse.ts';
import type { Fault, LaterEdit } from '../writes/transact.ts';
import { listTouched, nameAuthor, readRecentChanges } from './authors.ts';
import type { Send, Written } from './history.ts';
import type { Change } from './rewind.ts';
import type { Trail } from './trails.ts';

/** @param since the plan as the change left it, and as it is now */
export async function explainObstacle(
  send: Send,
  { objectId, later }: Trail,
  { reason, conflicts }: Extract<Reversed, { reason: string }>,
  since: Change,
): Promise<Fault> {
  const { before, after: plan } = since;
  if (before === undefined || plan === undefined)
    return {
      objectId,
      detail: later[0] ? `${reason} The last write is by ${nameAuthor(later[0])}.` : reason,
    };
  // Any edit keeps a new plan from being deleted.
  const changes: LaterEdit['changes'] =
    conflicts?.flatMap(listTheirChanges) ?? findDifference(before, plan).changes;
  if (changes.length === 0) return { objectId, detail: reason };
  const authors = await findAuthors(send, later, changes);
  const edits = [...groupBy(changes, (change) => authors.get(change))].map(([author, own]) => ({
    author,
    plan,
    changes: own,
  }));
  const detail = `Undo that first, or ${conflicts === undefined ? 'delete' : 'edit'} the plan.`;
  return { objectId, detail, edits };
}

/** Returns who last changed each value, as far as the last few writes show it. */
async function findAuthors(send: Send, later: readonly Written[], changes: LaterEdit['changes']) {
  const [only, ...others] = new Set(later.map(nameAuthor));
  if (others.length === 0) return new Map(changes.map((change) => [change, only]));
  const authors = new Map<(typeof changes)[number], string>();
  for await (const { author, change } of readRecentChanges(send, later)) {
    const open = changes.filter((each) => !authors.has(each));
    for (const touched of listTouched(change, open)) authors.set(touched, author);
    if (authors.size === changes.length) break;
  }
  return authors;
}
