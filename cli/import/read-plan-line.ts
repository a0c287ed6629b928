// This is the command's only direct import from the server's handlers. A dry run and `publish` need it to refuse
// exactly the lines that the API refuses.
import { readLine } from '../../src/handlers/imports/read-line.ts';
import type { Plan } from '../../src/plan/types.ts';
import { explain } from './failures.ts';
import { maxLineBytes } from './sender.ts';

/** The default of `BODY_BYTES`. */
const maxPlanBytes = 1_048_576;

/** Validates a line locally, with the API's default size limit. */
export const acceptLine = (bytes: Uint8Array | undefined, isStrict: boolean) =>
  readLine(bytes, maxPlanBytes, isStrict);

/** Reads a line as the API does. A line that deletes a plan has no `plan`. */
export function readPlanLine(bytes: Uint8Array | undefined, isStrict = false) {
  const read = readLine(bytes, maxLineBytes, isStrict);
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
