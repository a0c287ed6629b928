import type { Folder } from '../../published/folder.ts';
import type { DrugTarget } from '../drugs/import-drugs.ts';
import type { Edition } from './edition.ts';
import type { MarketName } from './options.ts';

/**
 * Lets the import of drug data write into an edition (the content of one run of `publish`). It accepts drug lists for
 * the edition's own plans, and for published plans that the edition does not replace.
 */
export function toDrugTarget(edition: Edition, previous: Folder | undefined): DrugTarget {
  const isSame = (a: MarketName) => (b: MarketName) => a.state === b.state && a.planYear === b.planYear;
  return {
    async listInsurers() {
      const replaced = edition.listMarkets();
      for (const market of previous?.contents.markets ?? []) {
        if (previous === undefined || replaced.some(isSame(market))) continue;
        for (const { file } of await previous.read((await previous.read(market.index)).plans))
          for (const plan of (await previous.read(file)).plans) edition.insurers.add(plan);
      }
      return edition.insurers.list();
    },
    async readLists(insurer) {
      const index = previous?.contents.markets.find(isSame(insurer))?.drugLists;
      const file = index === undefined ? undefined : (await previous?.read(index))?.[insurer.issuerId];
      // Treat a damaged file as missing instead of throwing, so that new lists can replace it.
      return file === undefined ? undefined : await previous?.read(file).catch(() => undefined);
    },
    async readNames() {
      const file = previous?.contents.drugNames;
      return file === undefined ? undefined : await previous?.read(file);
    },
    writeLists: async (insurer, lists) => edition.drugs.setLists(insurer, lists),
    writeNames: async (names) => edition.drugs.setNames(names),
  };
}
