import { bodyHasCustom, withoutCustom } from '../plan/custom.ts';
import type { StoredPlan } from '../store/stored-plan.ts';
import { entityTag } from './revision-names.ts';

/**
 * Returns what a caller without a token gets of a plan with custom fields; undefined if the plan has none to hide.
 *
 * Writing this copy back would delete the fields. So its tag names no revision, and its answer needs `no-store`, or a
 * browser would keep using it after its user has signed in. The typed client takes the digits of any tag for the
 * revision, and needs some.
 */
export function toPublicCopy({ body }: Pick<StoredPlan, 'body'>) {
  if (!bodyHasCustom(body)) return undefined;
  return { body: JSON.stringify(withoutCustom(JSON.parse(body))), etag: entityTag('public-0') };
}
