import { findVariantInId, splitVariant, toShownId } from '../../../src/plan/id.ts';
import { Link } from '../../ui/parts.tsx';
import { toPlan } from '../console/open-plan.ts';
import { listVariants } from '../sheet/columns.ts';
import { useFiles } from './session.ts';

export const toSentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

/** A plan's name and ID. Many plans share a name. */
export function PlanLink({ objectId, name }: { readonly objectId: string; readonly name: string }) {
  const id = splitVariant(toShownId(objectId)).standardId;
  const { org } = useFiles().rules;
  return <Link to={toPlan(objectId, org)}>{name === objectId ? id : `${name} (${id})`}</Link>;
}

export function InVariants({ of: objectIds }: { readonly of: readonly string[] }) {
  const variants = objectIds.filter(findVariantInId);
  if (variants.length === 0) return null;
  return (
    <small>
      {variants.length > 1 ? 'Variants' : 'Variant'} {listVariants(variants)}
    </small>
  );
}
