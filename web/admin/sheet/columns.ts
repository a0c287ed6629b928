/** Groups a plan's variants into the columns of the sheet. */

import { listSiblingIds, standardVariants } from '../../../files/checks/variants.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { findVariantInId, variantLabels } from '../../../src/plan/id.ts';
import { findKind } from '../../../src/plan/kind.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { listCostFields } from './cost-fields.ts';
import { type Field, isSame } from './field.ts';

/** Variants that share a column: they show one value, and are edited together. */
export interface Column {
  readonly title: string;
  readonly objectIds: readonly string[];
  /** The first of them. */
  readonly plan: Plan;
}

const list = new Intl.ListFormat('en-US');

/** An ID such as `GOLD-02` names no variant, unless the plan says so. */
export const isVariant = (plan: Plan): boolean =>
  findVariantInId(plan.objectId) !== undefined && listSiblingIds(plan).length > 0;

/** Such as `00, 01, and 03`. */
export const listVariants = (objectIds: readonly string[]): string =>
  list.format(objectIds.flatMap((objectId) => findVariantInId(objectId) ?? []));

/** Such as `Silver 94 (06)`, or `The plan` if it has no variants. */
export function nameVariant(objectId: string): string {
  const variant = findVariantInId(objectId);
  return variant === undefined ? 'The plan' : `${variantLabels[variant].replace(/ \(.*/, '')} (${variant})`;
}

/** Groups the variants that agree in all of these fields. */
export function groupAlike(plans: readonly Plan[], fields: readonly Field[]): Column[] {
  const agree = (a: Plan, b: Plan) => fields.every((field) => isSame(field.read(a), field.read(b)));
  const groups = groupBy(plans, (plan) => plans.find((other) => agree(plan, other)) ?? plan);
  return [...groups].map(([plan, group]) => {
    const objectIds = group.map(({ objectId }) => objectId);
    const own = `Variant${group.length > 1 ? 's' : ''} ${listVariants(objectIds)}`;
    return { title: groups.size === 1 ? 'All variants' : own, objectIds, plan };
  });
}

/**
 * Returns the columns of cost sharing: the standard plan, split if its variants differ, and each reduction.
 *
 * @param showsFree whether variant 02 has a column, which it otherwise has only if it is alone
 */
export function listColumns(plans: readonly Plan[], showsFree = false): Column[] {
  const having = (...variants: (string | undefined)[]) =>
    plans.filter((plan) => variants.includes(findKind(plan).variant));
  const standard = groupAlike(having(undefined, ...standardVariants), listCostFields(plans));
  const others = having('04', '05', '06', ...(showsFree || plans.length === 1 ? ['02'] : []));
  return [
    ...standard.map((column) => ({ ...column, title: column.plan.metalLevel ?? 'Plan' })),
    ...others.map((plan) => {
      const title = variantLabels[findKind(plan).variant ?? '01'].replace(/ \(.*/, '');
      return { title, objectIds: [plan.objectId], plan };
    }),
  ];
}
