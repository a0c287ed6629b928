import type { CmsFile } from '../../../files/plans/cms/kinds.ts';
import { readAddress } from '../../../files/sheets/cells.ts';
import { IssuerIndex } from './issuer-index.ts';
import { type Reader, type States, visitRows } from './rows.ts';

export type Networks = IssuerIndex<{ directory?: string }>;

/** Reads the Network file, which has the link to each network's provider directory. */
export async function* readNetworks(file: CmsFile, states: States): Reader<Networks> {
  const networks: Networks = new IssuerIndex('NetworkId', () => ({}));
  yield* visitRows(file, states, (row) => {
    const network = networks.open(row)?.value;
    const directory = row.read('NetworkURL', readAddress);
    if (network === undefined || directory === undefined) return;
    network.directory ??= directory;
    if (network.directory !== directory)
      row.unreadable('NetworkURL', 'contradicts an earlier row, which is used');
  });
  return networks;
}
