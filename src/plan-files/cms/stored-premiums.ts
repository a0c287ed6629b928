import { ExplainedError } from '../../lib/explained-error.ts';
import type { UnreadableCell } from '../sheets/row.ts';
import { type StatedPlan, statePremiums } from '../stated-plan.ts';
import { CmsPremiums, type PremiumFiles, type PremiumKeys } from './premiums.ts';

/** A stored plan, and what finds its premiums. */
export interface StoredKeys {
  readonly objectId: string;
  readonly keys: PremiumKeys;
}

/**
 * Reads the premiums of plans that are stored already. Plans without any in the files keep theirs.
 *
 * @throws {ExplainedError} if stored plans are not to be changed
 */
export async function* readStoredPremiums(
  files: PremiumFiles,
  report: (cell: UnreadableCell) => void,
  listStored: (() => Promise<readonly StoredKeys[]>) | undefined,
): AsyncGenerator<StatedPlan> {
  if (listStored === undefined)
    throw new ExplainedError(
      'These files only have prices. Add the file Plan Attributes or, in a terminal, the option --replace.',
    );
  const premiums = await CmsPremiums.read(files, report);
  // An export has the plans that were changed last at its end. An interrupted import would then continue behind others.
  const stored = (await listStored()).toSorted((a, b) => (a.objectId < b.objectId ? -1 : 1));
  for (const { objectId, keys } of stored) {
    const found = premiums.find(keys);
    if (found.length === 0) continue;
    const { standardId: id, year: planYear } = keys;
    yield statePremiums(objectId, { id, planYear, revision: undefined, premiums: found, cells: [] });
  }
}
