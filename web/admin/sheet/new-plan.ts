/** Makes the documents of a new plan: an empty one, or copies of all variants of another. */

import { tree } from '../../../src/es/generated/tree.ts';
import type { TreeNode } from '../../../src/plan/document/tree.ts';
import { findVariantInId, parseObjectId, splitVariant, toObjectId } from '../../../src/plan/id.ts';
import { makePlan, present } from '../../../src/plan/rates/make.ts';
import { withoutLabel } from '../../../src/plan/sync-label.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { isVariant } from './columns.ts';

/** With a year, the `objectId` is that of an import. Without one, it is `id`. */
export interface PlanName {
  readonly id: string;
  readonly planYear: number | undefined;
}

const toId = (org: string, { id, planYear }: PlanName): string =>
  planYear === undefined ? id : toObjectId(org, id, planYear);

export interface EmptyPlan extends PlanName {
  readonly planName: string;
  readonly planType: string;
  readonly deductible: number;
  /** As yyyy-MM-dd. */
  readonly today: string;
}

export function makeEmptyPlan(org: string, fields: EmptyPlan): Plan {
  const { id, planYear, planName, planType, deductible } = fields;
  if (planYear === undefined) return makeUndatedPlan(org, fields);
  return makePlan(org, {
    id,
    planYear,
    planType,
    validFrom: `${planYear}-01-01`,
    validTo: `${planYear}-12-31`,
    texts: { planName },
    amounts: { deductible },
    otherTiers: [],
    benefits: [],
    documents: {},
    attributes: {},
  });
}

/** A plan without a year has no coverage dates, and keeps its ID exactly as it was entered. */
function makeUndatedPlan(org: string, { id, planName, planType, deductible, today }: EmptyPlan): Plan {
  return {
    _org: org,
    objectId: id,
    objectType: 'plan',
    ...(planName !== '' && { planName }),
    planType,
    creationDate: today,
    planCostShares: {
      _org: org,
      objectId: `${id}:costs`,
      objectType: 'membercostshare',
      deductible,
    },
    linkedPlanServices: [],
    // Without this list, the plan would need a copay of its own, which nobody has stated yet.
    benefits: [],
  };
}

/** Returns what all variants of a plan have in common. */
export function findPlanName(plan: Plan): PlanName {
  const id = parseObjectId(plan.objectId)?.id ?? plan.objectId;
  return { id: isVariant(plan) ? splitVariant(id).standardId : id, planYear: plan.planYear };
}

/** Such as `98101TX0010003, 2027`. */
export function namePlan(plan: Plan | undefined): string {
  return plan === undefined ? 'a plan' : [findPlanName(plan).id, plan.planYear].filter(Boolean).join(', ');
}

/** Moves a date by whole years. The last day of February stays the last day. */
function moveDay(day: string | undefined, years: number): string | undefined {
  if (day === undefined || years === 0) return day;
  const year = Number(day.slice(0, 4));
  if (day === lastDayOfFebruary(year)) return lastDayOfFebruary(year + years);
  return `${year + years}${day.slice(4)}`;
}

function lastDayOfFebruary(year: number): string {
  const isLeapYear = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  return `${year}-02-${isLeapYear ? 29 : 28}`;
}

/** How the ID of a copied object ends, where that is not the name of its relation. */
const endings: Readonly<Record<string, string>> = {
  planCostShare: 'costs',
  linkedPlanService: 'service',
  linkedService: 'name',
  planserviceCostShare: 'costs',
};

type Part = Readonly<Record<string, unknown>>;

/** Returns a plan in which every object has an ID that begins with `objectId`, the plan's new one. */
function renameObjects(plan: Plan, objectId: string): Plan {
  /** @param place the relations and positions from the plan down to the object */
  const rename = (node: TreeNode, part: Part, place: readonly string[]): Part => {
    const children = node.children.flatMap(({ property, node: child }) => {
      const inner = part[property];
      if (inner === undefined) return [];
      const below = [...place, endings[child.relation] ?? child.relation];
      const renamed = Array.isArray(inner)
        ? inner.map((item, at) => rename(child, item, [...below, `${at + 1}`]))
        : rename(child, inner as Part, below);
      return [[property, renamed]];
    });
    const id = String(part[node.id]);
    const isPrefixed = `${id}:`.startsWith(`${plan.objectId}:`);
    const ending = isPrefixed ? id.slice(plan.objectId.length) : `:${place.join('-')}`;
    return { ...part, ...Object.fromEntries(children), [node.id]: objectId + ending };
  };
  // Only IDs have changed, so the result is still a plan.
  return rename(tree, plan, []) as Plan;
}

/** Copies one variant. Its dates move with the year, and it no longer claims to come from a file. */
export function copyPlan(plan: Plan, name: PlanName, today: string): Plan {
  const { planYear } = name;
  const id = isVariant(plan)
    ? `${splitVariant(name.id).standardId}-${findVariantInId(plan.objectId)}`
    : name.id;
  const objectId = toId(plan._org, { id, planYear });
  const years = planYear === undefined ? 0 : planYear - (plan.planYear ?? planYear);
  const move = ({ validFrom, validTo }: Pick<Plan, 'validFrom' | 'validTo'>) =>
    present({ validFrom: moveDay(validFrom, years), validTo: moveDay(validTo, years) });
  const { source, hiosPlanId, ...attributes } = plan.attributes ?? {};
  return {
    ...renameObjects(withoutLabel(plan), objectId),
    ...move(plan),
    creationDate: today,
    ...present({
      planYear,
      attributes: plan.attributes && { ...attributes, ...(hiosPlanId !== undefined && { hiosPlanId: id }) },
      premiums: plan.premiums?.map((premium) => ({ ...premium, ...move(premium) })),
    }),
  };
}
