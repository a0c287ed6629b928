import { type Api, get } from '../../../../cli/import/api.ts';
import { maxLineBytes } from '../../../../cli/import/sender.ts';
import { PlanFile } from '../../../../src/client/files/plan-file.ts';
import { toReason } from '../../../../src/lib/error-reason.ts';
import { ExplainedError } from '../../../../src/lib/explained-error.ts';

export * from '../../../../cli/import/api.ts';
export { requestMarket } from '../../../../cli/import/request-market.ts';

/** Yields the lines of an export without its marks. Throws an ExplainedError if it is incomplete. */
export async function* readExport(api: Api, signal: AbortSignal, query = ''): AsyncGenerator<Uint8Array> {
  const { body } = await get(api, `/v1/exports?hasMarks=true${query}`, signal);
  const file = new PlanFile(body ?? new Blob().stream(), 0, maxLineBytes);
  try {
    for await (const { bytes } of file.lines()) if (bytes !== undefined) yield bytes;
  } catch (cause) {
    signal.throwIfAborted();
    throw new ExplainedError(`The export was interrupted: ${toReason(cause)}. Run the command again.`, {
      cause,
    });
  }
  if (!file.isComplete) throw new ExplainedError('The export is incomplete. Run the command again.');
}
