/** What the checks of a plan report. */
import type { Limits } from '../../src/plan/rating/rate-card.ts';

type FindingCode =
  | 'deductible-above-maximum'
  | 'individual-above-family'
  | 'maximum-above-limit'
  | 'catastrophic-amount'
  | 'hsa-deductible'
  | 'hsa-maximum'
  | 'hsa-service'
  | 'variants-differ'
  | 'zero-variant-charges'
  | 'cost-rises'
  | 'rates-differ'
  | 'age-curve'
  | 'tobacco-rate'
  | 'high-copay'
  | 'odd-family-amount'
  | 'odd-rate';

export type LimitName = keyof Limits;

export interface Finding {
  readonly code: FindingCode;
  /** `illegal`: against federal law. `unusual`: allowed, but often a typo. */
  readonly severity: 'illegal' | 'unusual';
  /** The variants that it is about. A comparison names both sides. */
  readonly objectIds: readonly string[];
  /** A property of `planCostShares`. A finding has exactly one of `limit`, `service` and `ratingArea`. */
  readonly limit?: LimitName;
  /** A benefit's `code`. For a benefit without one, and for one of the `linkedPlanServices`, its `objectId`. */
  readonly service?: string;
  readonly ratingArea?: number;
  /** Whole sentences with the amounts, without the plan's name. */
  readonly text: string;
}

export interface LocatedFinding extends Finding {
  /** The key of a `NamedRate`, if the finding is about one rate of its `ratingArea`. */
  readonly rate?: string;
  /** The first day of that area's rates, if they have one. */
  readonly validFrom?: string | undefined;
}

/** A finding for whoever changes a plan. The API returns only a `Finding`, whose codes and properties are in the contract. */
export interface EditFinding extends Omit<LocatedFinding, 'code'> {
  readonly code: FindingCode | 'large-change' | 'incomplete' | 'contradiction';
  /** Such as `validTo` or `attributes/actuarialValue`, in place of a `limit`, `service` or `ratingArea`. */
  readonly property?: string;
}

/** The place and the text of an `EditFinding`. */
export type Doubt = Omit<EditFinding, 'code' | 'severity' | 'objectIds'>;

/** A finding about one variant, before it is merged with the same one about others. */
export type Fault = Omit<LocatedFinding, 'objectIds'>;

export const limitLabels: Readonly<Record<LimitName, string>> = {
  deductible: 'deductible',
  familyDeductible: 'family deductible',
  familyDeductiblePerPerson: 'family deductible per person',
  drugDeductible: 'drug deductible',
  familyDrugDeductible: 'family drug deductible',
  familyDrugDeductiblePerPerson: 'family drug deductible per person',
  outOfPocketLimit: 'out-of-pocket maximum',
  familyOutOfPocketLimit: 'family out-of-pocket maximum',
  familyOutOfPocketLimitPerPerson: 'family out-of-pocket maximum per person',
};

// `Object.keys` forgets the type of the keys.
export const limitNames = Object.keys(limitLabels) as readonly LimitName[];

/** Properties that all variants of a plan share. */
export const sharedLabels = {
  metalLevel: 'metal level',
  market: 'market',
  state: 'state',
  planType: 'plan type',
  issuer: 'insurer',
  validFrom: 'first day',
  validTo: 'last day',
  ehbShare: 'EHB share',
} as const;

export const toPercent = (share: number): string => `${Number((share * 100).toFixed(4))}%`;

/** Returns each finding once, with all the variants that have it. */
export function mergeFindings<Each extends EditFinding>(findings: readonly Each[]): Each[] {
  const merged = new Map<string, Each>();
  for (const finding of findings) {
    const key = `${finding.service} ${finding.text}`;
    const objectIds = [...new Set([...(merged.get(key)?.objectIds ?? []), ...finding.objectIds])];
    merged.set(key, { ...finding, objectIds });
  }
  return [...merged.values()];
}
