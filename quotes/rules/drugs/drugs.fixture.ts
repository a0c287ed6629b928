import { toCatalog } from './catalog.ts';
import { ListBuilder } from './list-builder.ts';
import { openLists } from './lists.ts';

export const [statin, statinBrand, thinner, retired, unheardOf] = ['10', '11', '20', '30', '40'];
const thinnerGeneric = '21';

export const names = {
  items: [
    { name: 'Velostatin (Oral Pill)', products: [{ rxcui: statin, strength: '20 mg' }] },
    {
      name: 'LIPREX (Oral Pill)',
      products: [{ rxcui: statinBrand, strength: '20 mg', genericRxcui: statin }],
    },
    { name: 'FLUXIS (Oral Pill)', products: [{ rxcui: thinner, genericRxcui: thinnerGeneric }] },
    { name: 'Fluxaban (Oral Pill)', products: [{ rxcui: thinnerGeneric }] },
    { name: 'Oldamine', products: [{ rxcui: retired, isRetired: true }] },
  ],
};

/** Takes each plan's drugs as `[rxcui, tier, restrictions]`. */
export function makeLists(plans, date = '2026-11-01') {
  const builder = new ListBuilder();
  for (const [planId, rows] of Object.entries(plans))
    for (const [rxcui, tier, more] of rows) builder.add(planId, Number(rxcui), { tiers: [tier], ...more });
  return builder.build(date);
}

export const makeDrugData = (plans, more = {}) => ({
  lists: openLists({ ...makeLists(plans), ...more }),
  catalog: toCatalog(names),
});
