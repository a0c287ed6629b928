import { type FieldValue, listNodes } from '../plan/tree.ts';
import { tree } from './generated/tree.ts';
import { type PremiumFields, type PricedPlan, toPremiumFields } from './premium-fields.ts';

/** The parts of a plan at one revision from which its documents are made. */
export interface PlanAtRevision {
  readonly plan: string;
  /** Decimal digits. */
  readonly revision: string;
  /** JSON that the contract accepts; undefined if the plan is deleted. */
  readonly body: string | undefined;
  readonly bucket: number;
  readonly checksum: number;
}

/** A document of a plan, routed by the plan's id and at the plan's revision as its version. */
export interface PlanDocument {
  readonly id: string;
  readonly source: Readonly<
    Record<
      string,
      | FieldValue
      | readonly string[]
      | readonly PremiumFields[]
      | { readonly name: string; readonly parent: string }
    >
  >;
}

/**
 * Returns all documents that the index must have of a plan, each parent before its children; none for a deleted plan.
 */
export function planDocuments({ plan, revision, body, bucket, checksum }: PlanAtRevision): PlanDocument[] {
  if (body === undefined) return [];
  // The contract has accepted it.
  const parsed = JSON.parse(body) as PricedPlan & { readonly attributes?: Readonly<Record<string, string>> };
  const attributes = Object.entries(parsed.attributes ?? {}).map(([name, text]) => `${name}:${text}`);
  const own = {
    ...(attributes.length > 0 && { attributes }),
    ...((parsed.premiums?.length ?? 0) > 0 && { premiums: toPremiumFields(parsed) }),
  };
  return listNodes(tree, parsed).map(({ id, relation, parentId, fields }) => ({
    id,
    source: {
      ...fields,
      ...(parentId === undefined && own),
      relation: parentId === undefined ? relation : { name: relation, parent: parentId },
      planId: plan,
      revision: Number(revision),
      bucket,
      checksum,
    },
  }));
}
