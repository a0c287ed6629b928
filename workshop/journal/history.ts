import { toPlanPath } from '../../files/writes/send.ts';
import { type Api, mapEach, read, readList } from '../../local/api.ts';
import type { Write } from './write.ts';

/** A revision in the history. */
export interface Recorded {
  readonly revision: number;
  readonly operation: string;
  /** The exact text of the plan; null for a deletion. */
  readonly text: string | null;
  readonly actor?: string;
  readonly _org?: string;
}

/** Findings have one line of text each. */
export interface Comparison {
  /** Confirmed writes that are missing from the history or differ there. */
  readonly lost: readonly string[];
  /** Revisions that nobody has written. */
  readonly unexplained: readonly string[];
  /** Number of revisions that are writes without an answer. */
  readonly unanswered: number;
  /** The last revision; undefined if the plan does not exist. */
  readonly last: { readonly revision: number; readonly text: string } | undefined;
}

/** Reads all revisions of a plan, oldest first. */
export async function readHistory(api: Api, plan: string): Promise<Recorded[]> {
  const path = `${toPlanPath(plan)}/revisions`;
  const listed = await readList<Omit<Recorded, 'text'>>(api, `${path}?limit=100`);
  return mapEach(listed.reverse(), async (each) => {
    const { text = '' } = (await read(api, `${path}/${each.revision}`)) ?? {};
    const body = /,"plan":(.*)\}$/s.exec(text)?.[1];
    if (body === undefined) throw new Error(`Revision ${each.revision} of ${plan} has no plan: ${text}`);
    return { ...each, text: body === 'null' ? null : body };
  });
}

/**
 * Compares the history of one plan, oldest first, with the writes of its clients. The rules:
 *
 * - Every write with a known revision is in the history, with its text and operation, after the revision that it is
 *   based on.
 * - Any other revision is a repair, which changes nothing, or a write without an answer, at most once for each attempt.
 */
export function compareHistory(history: readonly Recorded[], writes: readonly Write[]): Comparison {
  const confirmed = new Map(writes.map((write) => [write.revision, write]));
  confirmed.delete(undefined);
  const remaining = new Map(writes.map((write) => [write, countPossible(write)]));
  const lost: string[] = [];
  const unexplained: string[] = [];
  let unanswered = 0;
  let last: Comparison['last'];
  for (const { revision, operation, text } of history) {
    const fits = (write: Write) =>
      write.operation === operation &&
      write.text === text &&
      (write.base === undefined || write.base === (last?.revision ?? null));
    const found = `${operation} ${shorten(text)} upon ${last?.revision}`;
    const own = confirmed.get(revision);
    confirmed.delete(revision);
    if (own !== undefined) {
      if (!fits(own)) lost.push(`${describe(own)} is recorded as ${found}`);
    } else if (operation !== 'repair' || text !== (last?.text ?? null)) {
      const write = writes.find((candidate) => (remaining.get(candidate) ?? 0) > 0 && fits(candidate));
      if (write === undefined) unexplained.push(`${revision}: ${found}`);
      else {
        remaining.set(write, (remaining.get(write) ?? 0) - 1);
        unanswered += 1;
      }
    }
    last = text === null ? undefined : { revision, text };
  }
  lost.push(...[...confirmed.values()].map((write) => `${describe(write)} is missing`));
  return { lost, unexplained, unanswered, last };
}

/** Returns how often a write may have happened, apart from its known revision. */
function countPossible({ unanswered = 0, revision, once }: Write): number {
  return once ? Math.min(unanswered, revision === undefined ? 1 : 0) : unanswered;
}

function describe({ operation, plan, revision, text }: Write): string {
  return `${operation} of ${plan} at ${revision} ${shorten(text)}`;
}

const maxLength = 300;

/** Shortens the text of a plan for a report. */
export function shorten(text: string | null | undefined): string {
  return text == null || text.length <= maxLength
    ? String(text)
    : `${text.slice(0, maxLength)} … (${text.length} characters)`;
}
