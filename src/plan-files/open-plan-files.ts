import type { StoredKeys } from './cms/stored-premiums.ts';
import { openFiles } from './layouts.ts';
import type { NamedFile } from './sheets/decode.ts';
import type { UnreadableCell } from './sheets/row.ts';
import type { StatedPlan } from './stated-plan.ts';

export type ReadPlans = (
  org: string,
  report: (cell: UnreadableCell) => void,
  note: (text: string) => void,
  listStored?: () => Promise<readonly StoredKeys[]>,
) => AsyncIterable<StatedPlan>;

/** `openFiles` for callers that take callbacks. */
export async function openPlanFiles(
  given: readonly NamedFile[],
  needsPlan = false,
): Promise<ReadPlans | undefined> {
  const files = await openFiles(given);
  if (files === undefined) return undefined;
  return async function* (org, report, note, listStored) {
    async function* readStored() {
      for (const { objectId, keys } of (await listStored?.()) ?? []) {
        const attributes = { hiosPlanId: keys.standardId, serviceAreaId: keys.serviceArea };
        yield { objectId, planYear: Number(keys.year), state: keys.state, attributes };
      }
    }
    for await (const item of files.read({ org, needsPlan, stored: listStored && readStored() })) {
      if (item.kind === 'plan') yield item.plan;
      else if (item.kind === 'cell') report(item.cell);
      else if (item.kind === 'note' || item.kind === 'gap') note(item.text);
    }
  };
}
