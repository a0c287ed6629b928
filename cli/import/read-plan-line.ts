// This is the command's only direct import from the server's handlers. A dry run and `publish` need it to refuse
// exactly the lines that the API refuses.

import {
  type BriefLine,
  completeLine,
  readLine,
  refuseMistakes,
  type WholeLine,
} from '../../src/handlers/imports/read-line.ts';
import { withoutStaleTexts } from '../../src/plan/care/stale-texts.ts';
import type { Plan } from '../../src/plan/types.ts';
import { explain } from './failures.ts';
import { maxLineBytes } from './sender.ts';

/** The default of `BODY_BYTES`. */
const maxPlanBytes = 1_048_576;

const toTerms = (org: string | undefined, maxBytes: number) => ({
  org,
  maxBytes,
  tidy: withoutStaleTexts,
});

/** Finds what a brief plan leaves out. */
export interface Supplier {
  /**
   * Returns the stored plan that a line would replace.
   *
   * @param org the one that the line states
   */
  readStored(objectId: string, org?: string): Promise<Plan | undefined>;
  /** Returns the organization of a new plan that states none. */
  findOrg(): Promise<string | undefined>;
}

/** Validates a line locally, with the API's default size limit, as a new plan. A brief plan is completed as one of `org`. */
export function acceptLine(bytes: Uint8Array | undefined, org?: string): WholeLine {
  const terms = toTerms(org, maxPlanBytes);
  const given = readLine(bytes, terms);
  const read = 'brief' in given ? completeLine(given.brief, undefined, terms) : given;
  if ('refused' in read || !read.document.hasMistakes) return read;
  const refused = refuseMistakes(JSON.parse(read.document.body), undefined);
  return refused === undefined ? read : { refused };
}

/** Returns why the API refuses to write a plan over the `stored` one, if that adds a mistake such as an unknown state. */
export function explainMistakes(plan: Plan, stored: Plan | undefined): string | undefined {
  const refused = refuseMistakes(plan, stored);
  return refused && explain(refused.body);
}

/**
 * Reads a line as the API does, apart from `explainMistakes`. A line that deletes a plan has no `plan`.
 *
 * @param supplier not needed if the line's plan is whole
 */
export async function readPlanLine(bytes: Uint8Array | undefined, supplier?: Supplier) {
  const given = readLine(bytes, toTerms(undefined, maxLineBytes));
  const read = 'brief' in given ? await complete(given.brief, supplier) : given;
  if ('refused' in read) return { problem: explain(read.refused.body) };
  const { plan: objectId, base, body, objects } = read.document;
  // The cast is safe, because `readLine` has validated the body.
  return {
    objectId,
    objects,
    revision: Number(base),
    statesOrg: ('brief' in given ? given.brief : read.document).org !== '',
    plan: body === '' ? undefined : (JSON.parse(body) as Plan),
  };
}

async function complete(brief: BriefLine, supplier: Supplier | undefined) {
  const stored = await supplier?.readStored(brief.plan, brief.org || undefined);
  const org = brief.org || stored?._org || (await supplier?.findOrg());
  return completeLine(brief, stored && { body: JSON.stringify(stored) }, toTerms(org, maxLineBytes));
}
