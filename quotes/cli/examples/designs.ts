/** The cost sharing of the example market's plans. All amounts are made up. */

import { findDesignLaw } from '../../../files/checks/design-law.ts';
import type { Variant } from '../../../src/plan/id.ts';
import type { BenefitDraft } from '../../../src/plan/rates/make.ts';

export interface Design {
  readonly metalLevel: string;
  /** The premium, relative to the insurer's silver plan. */
  readonly rate: number;
  readonly deductible: number;
  readonly outOfPocketLimit: number;
  readonly coinsurance: number;
  /** For a primary care visit; other copays are multiples. Without it, the deductible applies to those services, too. */
  readonly copay?: number;
  readonly isHsaEligible?: boolean;
}

export const designs = {
  Catastrophic: {
    metalLevel: 'Catastrophic',
    rate: 0.6,
    deductible: 10_600,
    outOfPocketLimit: 10_600,
    coinsurance: 0,
  },
  Bronze: {
    metalLevel: 'Expanded Bronze',
    rate: 0.72,
    deductible: 7_500,
    outOfPocketLimit: 10_000,
    coinsurance: 0.5,
    copay: 50,
  },
  'Bronze HSA': {
    metalLevel: 'Bronze',
    rate: 0.7,
    deductible: 7_000,
    outOfPocketLimit: 8_300,
    coinsurance: 0.3,
    isHsaEligible: true,
  },
  Silver: {
    metalLevel: 'Silver',
    rate: 1,
    deductible: 5_500,
    outOfPocketLimit: 8_900,
    coinsurance: 0.4,
    copay: 40,
  },
  Gold: {
    metalLevel: 'Gold',
    rate: 1.1,
    deductible: 1_500,
    outOfPocketLimit: 7_800,
    coinsurance: 0.25,
    copay: 30,
  },
  Platinum: {
    metalLevel: 'Platinum',
    rate: 1.35,
    deductible: 0,
    outOfPocketLimit: 4_000,
    coinsurance: 0.1,
    copay: 10,
  },
} satisfies Record<string, Design>;

/** A catastrophic plan's deductible and out-of-pocket maximum must equal the year's federal limit. */
export function toDesignOfYear(design: Design, year: number): Design {
  const limit = findDesignLaw(year)?.maximums.standard;
  if (design.metalLevel !== 'Catastrophic' || limit === undefined) return design;
  return { ...design, deductible: limit, outOfPocketLimit: limit };
}

/** Returns the variants that an individual plan must have (45 CFR 156.420). */
export function listVariants(design: Design): [Variant, Design][] {
  // These levels are HSA-eligible by law.
  const standard = /Bronze|Catastrophic/.test(design.metalLevel)
    ? { ...design, isHsaEligible: true }
    : design;
  const variants: [Variant, Design][] = [
    ['00', standard],
    ['01', standard],
  ];
  if (design.metalLevel === 'Catastrophic') return variants;
  const free = {
    ...design,
    deductible: 0,
    outOfPocketLimit: 0,
    coinsurance: 0,
    copay: 0,
    isHsaEligible: false,
  };
  variants.push(['02', free], ['03', design]);
  if (design.metalLevel !== 'Silver') return variants;
  return [
    ...variants,
    ['04', { ...design, deductible: 3_200, outOfPocketLimit: 7_400 }],
    ['05', { ...design, deductible: 700, outOfPocketLimit: 3_200, coinsurance: 0.3, copay: 20 }],
    ['06', { ...design, deductible: 0, outOfPocketLimit: 1_800, coinsurance: 0.2, copay: 4 }],
  ];
}

/** Returns a design as it was a year earlier, so that a renewal has changes to show. */
export function toEarlierDesign(design: Design): Design {
  const { deductible, copay } = design;
  if (copay === undefined) return design;
  return { ...design, deductible: deductible * 0.9, copay: copay >= 20 ? copay - 5 : copay };
}

/** Code, name, and the copay as a multiple of that for primary care. Services without one have coinsurance. */
const services: readonly (readonly [string, string, number?])[] = [
  ['primary-care', 'Primary care visit', 1],
  ['specialist', 'Specialist visit', 2],
  ['mental-health-outpatient', 'Mental health outpatient services', 1],
  ['physical-therapy', 'Physical therapy', 1],
  ['urgent-care', 'Urgent care', 1.5],
  ['generic-drugs', 'Generic drugs', 0.5],
  ['preferred-brand-drugs', 'Preferred brand drugs', 1.5],
  ['specialty-drugs', 'Specialty drugs'],
  ['laboratory', 'Lab tests'],
  ['x-ray', 'X-rays and diagnostic imaging'],
  ['emergency-room', 'Emergency room'],
  ['ambulance', 'Ambulance'],
  ['hospital-stay', 'Hospital stay'],
  ['childbirth', 'Childbirth'],
  ['medical-equipment', 'Durable medical equipment'],
];

export function toBenefits({ copay, coinsurance }: Design): BenefitDraft[] {
  const priced = services.map(([code, name, multiple]): BenefitDraft => {
    if (copay === undefined || multiple === undefined) {
      return { code, name, covered: true, coinsurance, deductibleApplies: 'first' };
    }
    return { code, name, covered: true, copay: copay * multiple, deductibleApplies: 'no' };
  });
  return [
    ...priced,
    { code: 'preventive-care', name: 'Preventive care', covered: true, copay: 0, deductibleApplies: 'no' },
  ];
}

export function toDentalBenefits(coversChildren: boolean, coversAdults: boolean): BenefitDraft[] {
  const dental = [
    ['dental-checkup-child', 'Dental checkup for children', 0, coversChildren],
    ['basic-dental-child', 'Basic dental care for children', 0.2, coversChildren],
    ['major-dental-child', 'Major dental care for children', 0.5, coversChildren],
    ['routine-dental-adult', 'Routine dental care for adults', 0, coversAdults],
    ['basic-dental-adult', 'Basic dental care for adults', 0.2, coversAdults],
    ['major-dental-adult', 'Major dental care for adults', 0.5, coversAdults],
  ] as const;
  return dental.map(([code, name, coinsurance, covered]): BenefitDraft => {
    if (!covered) return { code, name, covered };
    return { code, name, covered, coinsurance, deductibleApplies: coinsurance === 0 ? 'no' : 'first' };
  });
}
