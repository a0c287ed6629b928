import { findNextRevision, type HistoryDocument } from '../es/history-index.ts';
import { Failure } from '../lib/failure.ts';
import { problem } from '../routes/answer.ts';
import type { Caller } from '../store/commit.ts';
import { readIndexing } from '../store/reads.ts';
import type { Context } from './context.ts';
import { findEarlier, findHistoryScope, findRevision } from './revisions.ts';

/** Maximum number of `base` links to follow through revisions that have not reached the history yet. */
const maxLinks = 50;

/**
 * Reads the revision that a plan had at a time, if any, or returns a 404 problem if that cannot be known.
 *
 * Since 1.2.0, a revision links to the one that it replaced (`base`), but a deletion breaks that chain. So this
 * searches the history first, and then checks that the links from the next revision, or else from the current one, lead
 * back to the result. Throws `Failure`.
 */
export async function findAsOf(
  context: Context,
  caller: Caller,
  plan: string,
  atMs: number,
  signal: AbortSignal,
): Promise<{ readonly found: HistoryDocument | undefined } | ReturnType<typeof refuse>> {
  const { store, search, searchTimeoutMs: timeoutMs } = context;
  const read = (revision: number) => findRevision(context, caller, plan, revision);
  const stored = await readIndexing(store, caller, plan);
  let link = stored?.committed ?? 0;
  let searched = 0;
  if (stored?.times.committedMs === undefined || stored.times.committedMs > atMs) {
    searched = (await findEarlier(context, caller, plan, { before: stored?.committed, atMs }, signal)) ?? 0;
    const filter = { ...(await findHistoryScope(store, caller)), plans: [plan] };
    link = (await findNextRevision(search, filter, searched, { timeoutMs, signal })) ?? link;
  }
  for (let links = 0; link > 0 && link >= searched; links++) {
    if (links === maxLinks)
      throw new Failure('unavailable', 'The history is behind. Try again.', { retryAfterS: 1 });
    const found = await read(link);
    if (found === undefined) return refuse(`Revision ${link} has been erased or lost`);
    if (found.at <= atMs) return { found };
    link = found.base ?? searched;
  }
  const wasAbsent = link === 0 && (searched === 0 || (await read(searched))?.body === undefined);
  return wasAbsent ? { found: undefined } : refuse(`Revision ${searched} or the one after it was lost`);
}

function refuse(reason: string) {
  const detail = `${reason}, so the plan at that time is unknown. List the plan's revisions, and read one by its number.`;
  return { refused: problem('not-found', { detail }) };
}
