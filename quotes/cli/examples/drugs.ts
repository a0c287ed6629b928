/** Drug lists for the example market. The drugs and their RxNorm codes are real; every tier and restriction is made up. */

import type { DrugLists, DrugNames } from '../../../src/plan/types.ts';
import { ListBuilder } from '../../rules/drugs/list-builder.ts';
import type { Terms } from '../../rules/drugs/lists.ts';
import type { Insurer } from '../drugs/insurers.ts';

/** A generic and its brand, with the strength and both codes of each product. */
const generics = [
  ['Amlodipine', 'NORVASC', [['5 mg', 197361, 212549]]],
  [
    'Atorvastatin',
    'LIPITOR',
    [
      ['10 mg', 617312, 617314],
      ['20 mg', 617310, 617318],
      ['40 mg', 617311, 617320],
    ],
  ],
  ['Levothyroxine', 'SYNTHROID', [['0.075 mg', 966222, 966171]]],
  [
    'Lisinopril',
    'ZESTRIL',
    [
      ['10 mg', 314076, 104377],
      ['20 mg', 314077, 104378],
    ],
  ],
  ['Metformin', 'GLUCOPHAGE', [['500 mg', 861007, 861008]]],
  ['Sertraline', 'ZOLOFT', [['50 mg', 312941, 208161]]],
] as const;

const brands = [
  [
    'ELIQUIS (Oral Pill)',
    'apixaban',
    [
      ['2.5 mg', 1364441],
      ['5 mg', 1364447],
    ],
  ],
  ['HUMIRA (Injectable)', 'adalimumab', [['40 mg/0.4 ml Auto-Injector', 1872980]]],
  ['JARDIANCE (Oral Pill)', 'empagliflozin', [['10 mg', 1545664]]],
  ['OZEMPIC (Injectable)', 'semaglutide', [['1 mg/dose Pen Injector', 2398842]]],
] as const;

export const exampleDrugNames: DrugNames = {
  items: [
    ...generics.flatMap(([generic, brand, products]) => [
      {
        name: `${generic} (Oral Pill)`,
        products: products.map(([strength, rxcui]) => ({ rxcui: `${rxcui}`, strength })),
      },
      {
        name: `${brand} (Oral Pill)`,
        genericName: generic.toLowerCase(),
        products: products.map(([strength, of, rxcui]) => ({
          rxcui: `${rxcui}`,
          strength,
          genericRxcui: `${of}`,
        })),
      },
    ]),
    ...brands.map(([name, genericName, products]) => ({
      name,
      genericName,
      products: products.map(([strength, rxcui]) => ({ rxcui: `${rxcui}`, strength })),
    })),
  ],
};

const toTerms = (tier: string, restrictions: Partial<Terms> = {}): Terms => ({
  tiers: [tier],
  needsPriorAuthorization: false,
  needsStepTherapy: false,
  hasQuantityLimit: false,
  ...restrictions,
});
const preferred = toTerms('PREFERRED-BRAND');
const specialty = toTerms('SPECIALTY', { needsPriorAuthorization: true, hasQuantityLimit: true });

/** By insurer and the first word of a name. Other generics are in the generic tier, and other brands are not listed. */
const choices: Readonly<Record<string, Readonly<Record<string, Terms>>>> = {
  98101: {
    ELIQUIS: preferred,
    JARDIANCE: toTerms('PREFERRED-BRAND', { needsStepTherapy: true }),
    HUMIRA: specialty,
  },
  98102: {
    Atorvastatin: toTerms('ZERO-COST-SHARE-PREVENTIVE'),
    ELIQUIS: toTerms('PREFERRED-BRAND', { hasQuantityLimit: true }),
    JARDIANCE: preferred,
    OZEMPIC: toTerms('PREFERRED-BRAND', { needsPriorAuthorization: true }),
    SYNTHROID: toTerms('BRAND'),
  },
  98103: { ELIQUIS: specialty, JARDIANCE: preferred, OZEMPIC: preferred, HUMIRA: specialty },
};
/** So that a renewal has changes to show. */
const onlyIn2026: (typeof choices)[string] = { ELIQUIS: preferred, LIPITOR: preferred };

export function makeExampleLists({ issuerId, planYear, planIds }: Insurer): DrugLists {
  const chosen = { ...choices[issuerId], ...(planYear === 2026 && issuerId === '98103' && onlyIn2026) };
  const builder = new ListBuilder();
  for (const { name, genericName, products } of exampleDrugNames.items) {
    const terms =
      chosen[name.split(' ')[0] ?? ''] ?? (genericName === undefined ? toTerms('GENERIC') : undefined);
    if (terms === undefined) continue;
    for (const planId of planIds) for (const { rxcui } of products) builder.add(planId, Number(rxcui), terms);
  }
  return builder.build(`${planYear - 1}-11-01`);
}
