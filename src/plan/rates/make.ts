import type { components } from '../../routes/generated/types.ts';
import { assignCodes } from '../care/service-codes.ts';
import { toObjectId } from '../id.ts';
import type { Plan } from '../types.ts';

type Schemas = components['schemas'];
export type Amounts = Omit<Schemas['PlanTier'], 'tier'>;
/** What each person in a family pays at most. Only the first network tier has these. */
export type PerPersonAmounts = Pick<
  Schemas['MemberCostShare'],
  'familyDeductiblePerPerson' | 'familyDrugDeductiblePerPerson' | 'familyOutOfPocketLimitPerPerson'
>;
/** A benefit without its ids. Without a code, it gets that of its name. */
export type BenefitDraft = Omit<Schemas['Benefit'], '_org' | 'objectId' | 'objectType'>;

/** What a file says about a plan. */
export interface PlanDraft {
  /** The plan's id at the insurer. */
  readonly id: string;
  readonly planYear: number;
  readonly planType: string;
  readonly validFrom: string;
  readonly validTo: string | undefined;
  /** Members of the plan whose values are texts; empty ones are left out. */
  readonly texts: Pick<Plan, 'planName' | 'issuer' | 'state' | 'market' | 'metalLevel'>;
  readonly amounts: Amounts & PerPersonAmounts & Pick<Schemas['MemberCostShare'], 'copay'>;
  readonly otherTiers: readonly Schemas['PlanTier'][];
  readonly benefits: readonly BenefitDraft[];
  readonly documents: Readonly<Record<string, string>>;
  readonly attributes: Readonly<Record<string, string>>;
  /** What the plan costs a month and for whom, and what care costs besides. */
  readonly costs?: Pick<Plan, 'premiums' | 'ehbShare' | 'offeredTo' | (typeof careCosts)[number]>;
}

/** What a member pays for some care, as the insurer has filed it. */
export const careCosts = ['birthCost', 'diabetesCost', 'fractureCost'] as const;

/**
 * Makes a plan whose ids depend only on the organization, the insurer's id and the year, so that a repeated import finds
 * the same objects.
 */
export function makePlan(org: string, draft: PlanDraft): Plan {
  const { id, planYear, validFrom, validTo, texts, documents, attributes } = draft;
  const objectId = toObjectId(org, id, planYear);
  const coded = [...assignCodes(draft.benefits)].toSorted(([a], [b]) => (a < b ? -1 : 1));
  const benefits = coded.map(([code, benefit]): Schemas['Benefit'] => {
    return { _org: org, objectId: `${objectId}:${code}`, objectType: 'benefit', ...benefit, code };
  });
  // Tables have columns for networks that some of their plans lack.
  const otherTiers = draft.otherTiers.filter((tier) => Object.keys(tier).length > 1);
  return {
    _org: org,
    objectId,
    objectType: 'plan',
    ...Object.fromEntries(Object.entries(texts).filter(([, text]) => text !== '')),
    planYear,
    planType: draft.planType,
    // Not the day of the import, which would change with each publication.
    creationDate: validFrom,
    validFrom,
    ...(validTo !== undefined && { validTo }),
    planCostShares: {
      _org: org,
      objectId: `${objectId}:costs`,
      objectType: 'membercostshare',
      deductible: 0,
      ...draft.amounts,
      ...(otherTiers.length > 0 && { otherTiers }),
    },
    linkedPlanServices: [],
    ...draft.costs,
    benefits,
    ...(Object.keys(documents).length > 0 && { documents: { ...documents } }),
    ...(Object.keys(attributes).length > 0 && { attributes: { ...attributes } }),
  };
}

type Present<Members> = { [Name in keyof Members]?: Exclude<Members[Name], undefined> };

/** Copies an object without its undefined properties, so that spreading the copy sets only those that have a value. */
export function present<Members extends object>(members: Members): Present<Members> {
  const found = Object.entries(members).filter(([, value]) => value !== undefined);
  return Object.fromEntries(found) as Present<Members>;
}

/** Returns what `read` finds for each name, without those for which it finds nothing. */
export function collect<Name extends string, Value>(
  names: readonly Name[],
  read: (name: Name) => Value | undefined,
): Record<string, Value> {
  return present(Object.fromEntries(names.map((name) => [name, read(name)]))) as Record<string, Value>;
}
