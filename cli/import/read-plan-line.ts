// This is the command's only direct import from the server's handlers. A dry run and `publish` need it to refuse
// exactly the lines that the API refuses.
import { readLine, refuseMistakes } from '../../src/handlers/imports/read-line.ts';
import type { Plan } from '../../src/plan/types.ts';
import { explain } from './failures.ts';
import { maxLineBytes } from './sender.ts';

/** The default of `BODY_BYTES`. */
const maxPlanBytes = 1_048_576;

/** Validates a line locally, with the API's default size limit, as a line whose plan is not stored yet. */
export function acceptLine(bytes: Uint8Array | undefined): ReturnType<typeof readLine> {
  const read = readLine(bytes, maxPlanBytes);
  if ('refused' in read || !read.document.hasMistakes) return read;
  const refused = refuseMistakes(JSON.parse(read.document.body), undefined);
  return refused === undefined ? read : { refused };
}

/** Returns why the API refuses to write a plan over the `stored` one, if that adds a mistake such as an unknown state. */
export function explainMistakes(plan: Plan, stored: Plan | undefined): string | undefined {
  const refused = refuseMistakes(plan, stored);
  return refused && explain(refused.body);
}

/** Reads a line as the API does, apart from `explainMistakes`. A line that deletes a plan has no `plan`. */
export function readPlanLine(bytes: Uint8Array | undefined) {
  const read = readLine(bytes, maxLineBytes);
  if ('refused' in read) return { problem: explain(read.refused.body) };
  const { plan: objectId, base, body, objects } = read.document;
  // The cast is safe, because `readLine` has validated the body.
  return {
    objectId,
    objects,
    revision: Number(base),
    plan: body === '' ? undefined : (JSON.parse(body) as Plan),
  };
}
