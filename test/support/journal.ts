import { sendWrite, type Write } from '../../workshop/journal/write.ts';
import { api, token as newToken } from './planbase.ts';
import { type Plan, planNumber } from './plans.ts';

/** For all APIs that tests start: they trust the issuer of the instance. */
export const token = await newToken();

/** An acknowledged write. */
export type Entry = Write & { readonly revision: number };

/**
 * Makes `count` writes to `width` plans concurrently. Each plan is created, replaced, patched and deleted repeatedly.
 * All writes must succeed.
 *
 * @param url URL of the API; by default that of the instance
 */
export async function writeJournal(
  prefix: string,
  count: number,
  width: number,
  url = api,
): Promise<Entry[]> {
  const journal: Entry[] = [];
  const numbers = Array.from({ length: count }, (_, i) => i).values();
  const writeToPlan = async (suffix: string) => {
    const plan = planNumber(suffix);
    let base: number | null = null;
    for (const number of numbers) {
      const entry: Entry =
        base === null ? await write(url, 'create', plan, base, plan) : await change(url, plan, base, number);
      base = entry.text === null ? null : entry.revision;
      journal.push(entry);
    }
  };
  await Promise.all(Array.from({ length: width }, (_, i) => writeToPlan(`${prefix}-${i}`)));
  return journal;
}

function change(url: string, plan: Plan, base: number, number: number): Promise<Entry> {
  if (number % 3 === 0) return write(url, 'replace', plan, base, { ...plan, planType: `replaced-${number}` });
  if (number % 3 === 1) return write(url, 'patch', plan, base, { planType: `patched-${number}` });
  return write(url, 'delete', plan, base);
}

async function write(
  url: string,
  operation: Write['operation'],
  { objectId: plan }: Plan,
  base: Write['base'],
  body?: unknown,
): Promise<Entry> {
  const sent = { plan, operation, ...(base !== undefined && { base }) };
  const { status, revision, text } = await sendWrite({ url, token }, sent, { body });
  if (status >= 300 || revision === undefined) throw new Error(`${operation} returned ${status}: ${text}`);
  return { ...sent, revision, text: operation === 'delete' ? null : text };
}

/**
 * Changes every plan of a journal again, so that earlier reads are outdated. Creates deleted plans again, and removes
 * all services but the first from the others.
 */
export function overtake(journal: readonly Entry[], url = api): Promise<Entry[]> {
  const written = [...Map.groupBy(journal, ({ plan }) => plan).values()].map((entries) => {
    // The journal wrote this text, so it is a plan.
    const known = JSON.parse(entries.findLast(({ text }) => text !== null)?.text ?? '') as Plan;
    if (entries.at(-1)?.text === null) return write(url, 'create', known, null, known);
    // A repair may have changed its entity tag.
    const linkedPlanServices = known.linkedPlanServices.slice(0, 1);
    return write(url, 'replace', known, undefined, { ...known, linkedPlanServices });
  });
  return Promise.all(written);
}
