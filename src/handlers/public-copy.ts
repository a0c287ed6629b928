import { bodyHasCustom, withoutCustom } from '../plan/custom.ts';
import type { StoredPlan } from '../store/stored-plan.ts';
import { entityTag } from './revision-names.ts';

/**
 * Returns a plan without its custom (user-defined) fields, which anonymous callers may not see. Returns undefined if
 * the plan has none.
 *
 * Writing this copy back would delete the fields. So its ETag names no revision, and its answer needs `no-store`, or a
 * browser would keep using it after its user has signed in. The ETag ends in 0 because the typed client parses the
 * digits of every ETag as a revision. A list must also state a revision number, and gets one that no plan ever has.
 */
export function toPublicCopy({ body }: Pick<StoredPlan, 'body'>) {
  if (!bodyHasCustom(body)) return undefined;
  return { body: JSON.stringify(withoutCustom(JSON.parse(body))), etag: entityTag('public-0'), revision: 1 };
}
