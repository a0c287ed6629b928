// This is the command's only direct import from the server's handlers. A dry run and `publish` need it to refuse
// exactly the lines that the API refuses.
import { withoutStaleTexts } from '../../insurance/rules/care/stale-texts.ts';
import { type BriefLine, completeLine, readLine } from '../../src/handlers/imports/read-line.ts';
import type { Plan } from '../../src/plan/types.ts';
import { explain } from './failures.ts';
import { maxLineBytes } from './sender.ts';

/** The default of `BODY_BYTES`. */
const maxPlanBytes = 1_048_576;

const toTerms = (org: string | undefined, maxBytes: number, strict: boolean) => ({
  org,
  maxBytes,
  strict,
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

/** Validates a line locally, with the API's default size limit. A brief plan is completed as a new one of `org`. */
export function acceptLine(bytes: Uint8Array | undefined, isStrict: boolean, org?: string) {
  const terms = toTerms(org, maxPlanBytes, isStrict);
  const read = readLine(bytes, terms);
  return 'brief' in read ? completeLine(read.brief, undefined, terms) : read;
}

/**
 * Reads a line as the API does. A line that deletes a plan has no `plan`.
 *
 * @param supplier not needed if the line's plan is whole
 */
export async function readPlanLine(bytes: Uint8Array | undefined, supplier?: Supplier, isStrict = false) {
  const given = readLine(bytes, toTerms(undefined, maxLineBytes, isStrict));
  const read = 'brief' in given ? await complete(given.brief, supplier, isStrict) : given;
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

async function complete(brief: BriefLine, supplier: Supplier | undefined, strict: boolean) {
  const stored = await supplier?.readStored(brief.plan, brief.org || undefined);
  const org = brief.org || stored?._org || (await supplier?.findOrg());
  return completeLine(brief, stored && { body: JSON.stringify(stored) }, toTerms(org, maxLineBytes, strict));
}
