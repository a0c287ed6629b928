import { describeEarlier, describeNewer, isEarlierFormat, storeFormat } from '../../format.ts';
import type { Store } from '../../store/connection.ts';
import { readFormat } from '../../store/upgrade.ts';
import type { Finding, Note } from './finding.ts';

/** Says what the processes of this version will do with a store of another format. */
export async function checkFormat(store: Store): Promise<(Finding | Note)[]> {
  // A Redis that is too old or too full cannot load the function. The other checks say so.
  const format = await readFormat(store).catch(() => undefined);
  if (format === undefined) return [{ part: 'planbase', note: 'The format of the store could not be read.' }];
  if (isEarlierFormat(format)) return [{ part: 'planbase', note: describeEarlier(format) }];
  if (format <= storeFormat) return [];
  const fix = 'Install the version that last used the store, or a later one.';
  return [{ part: 'planbase', problem: describeNewer('The store', format), fix }];
}
