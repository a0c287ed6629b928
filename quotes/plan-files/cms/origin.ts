import type { ListedMarkets, MarketOptions, Origin } from '../../../files/plans/layout.ts';
import { ActuarialValues } from '../../comparison/actuarial-values.ts';
import { CorrectedFiles } from './corrected-files.ts';
import { MarketSources, type Provenance } from './sources.ts';

/** Joins the steps of an import with all that only CMS's files need. */
export class CmsOrigin implements Origin {
  readonly kind = 'origin';
  readonly provenance: Provenance;

  constructor(provenance: Provenance) {
    this.provenance = provenance;
  }

  openMarkets(options: MarketOptions): ListedMarkets {
    const corrections = new CorrectedFiles(options, this.provenance.landscapes);
    const sources = new MarketSources(options, this.provenance);
    const actuarialValues = new ActuarialValues();
    return {
      addFact: (fact, decide) => corrections.add(fact, decide),
      refuse: () => corrections.refuse(),
      countAbsent: () => corrections.absent.length,
      isWhole: (objectId) => corrections.isWhole(objectId),
      addDecision(decision) {
        actuarialValues.add(decision);
        return sources.add(decision);
      },
      withdrawAbsent: () => corrections.withdrawAbsent(),
      async end() {
        const { findings, declarations } = await sources.end(options.scope === 'extract');
        return { findings: [...actuarialValues.list(), ...findings], declarations };
      },
    };
  }
}
